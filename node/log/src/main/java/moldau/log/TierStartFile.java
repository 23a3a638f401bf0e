package moldau.log;

import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.fault.DiskFault;

/// The start offset of a tiered log, in a file of the log's directory that Apache Kafka neither reads nor changes.
///
/// Everything below the start offset is deleted from remote storage, so `log-start-offset-checkpoint` is not good
/// enough for a tiered log. That file is written only once a minute. And an Apache broker that does not serve the
/// remote part of the log drops the entry, or replaces it with the first offset on some broker's disk.
///
/// ```text
/// version: 0
/// start_offset: 400
/// ```
final class TierStartFile {
    static final String NAME = "moldau-tier-start";
    static final long NONE = -1;

    private static final String HEAD = "version: 0\nstart_offset: ";
    private static final Pattern TEXT = Pattern.compile(HEAD + "(\\d{1,18})\n");

    private TierStartFile() {}

    /// @return [#NONE] if the file is missing or corrupt
    static long read(Disk disk, Path directory) {
        String text = SmallFile.text(disk, directory.child(NAME));
        Matcher matcher = TEXT.matcher(text == null ? "" : text);
        return matcher.matches() ? Long.parseLong(matcher.group(1)) : NONE;
    }

    /// Replaces the file. The new one is durable when the caller has synced the directory. Blocks.
    ///
    /// @return false if the disk is full
    static boolean write(Disk disk, Path directory, long start) {
        Path temporary = directory.child(NAME + SmallFile.TEMPORARY);
        try (Disk.File file = disk.open(temporary, Disk.Mode.CREATE)) {
            file.write(0, StandardCharsets.UTF_8.encode(HEAD + start + "\n"));
            file.sync();
        } catch (DiskFault fault) {
            if (fault.kind() != DiskFault.Kind.FULL) throw fault;
            return false;
        }
        disk.rename(temporary, directory.child(NAME));
        return true;
    }

    /// The offset below which the records of a log that is being opened were deleted on purpose.
    ///
    /// @param stored what this file says, or [#NONE]
    /// @param checkpoint what `log-start-offset-checkpoint` says, or 0
    /// @param firstLocal the base offset of the first segment on this disk
    static long deletedBefore(long stored, long checkpoint, long firstLocal) {
        // Only a broker that serves the remote part of the log writes a checkpoint below its own first segment.
        boolean isCheckpointTrusted = stored == NONE || checkpoint < firstLocal;
        return isCheckpointTrusted ? Math.max(stored, checkpoint) : stored;
    }
}
