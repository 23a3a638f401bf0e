package moldau.log;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import moldau.base.Digits;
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
///
/// On a full disk, the offset goes into the name of an empty file instead, which overrules the file with the text.
final class TierStartFile {
    static final long NONE = -1;

    private static final String NAME = "moldau-tier-start";
    private static final OffsetInName WHEN_FULL = new OffsetInName(NAME + "-");
    private static final String IGNORED = "moldau-ignored-start-";
    private static final String HEAD = "version: 0\nstart_offset: ";
    private static final Pattern TEXT = Pattern.compile(HEAD + "(" + Digits.LONG + ")\n");

    private TierStartFile() {}

    /// @return [#NONE] if the file is missing or corrupt
    static long read(Disk disk, Path directory) {
        return read(disk, directory, disk.list(directory).stream().map(Path::name).toList());
    }

    /// As above, for a caller that has the names of the directory's files.
    static long read(Disk disk, Path directory, Collection<String> names) {
        long named = WHEN_FULL.read(names);
        if (named != OffsetInName.NONE) return named;
        if (!names.contains(NAME)) return NONE;
        String text = SmallFile.text(disk, directory.child(NAME));
        Matcher matcher = TEXT.matcher(text == null ? "" : text);
        return matcher.matches() ? Long.parseLong(matcher.group(1)) : NONE;
    }

    /// Replaces the file. The new one is durable when the caller has synced the directory. Blocks.
    ///
    /// @return false if the disk has no room even for an empty file
    static boolean write(Disk disk, Path directory, long start) {
        Path temporary = directory.child(NAME + SmallFile.TEMPORARY);
        try (Disk.File file = disk.open(temporary, Disk.Mode.CREATE)) {
            file.write(0, StandardCharsets.UTF_8.encode(HEAD + start + "\n"));
            file.sync();
        } catch (DiskFault fault) {
            if (fault.kind() != DiskFault.Kind.FULL) throw fault;
            return WHEN_FULL.write(disk, directory, start);
        }
        disk.rename(temporary, directory.child(NAME));
        if (WHEN_FULL.read(disk, directory) != OffsetInName.NONE) {
            // A power cut must not keep the deletion and undo the rename, or an older start would be read.
            disk.syncDirectory(directory);
            WHEN_FULL.delete(disk, directory);
        }
        return true;
    }

    /// The offset below which the records of a log that is not open were deleted on purpose. Blocks.
    ///
    /// @param stored what this file says, or [#NONE]
    /// @param checkpoint what `log-start-offset-checkpoint` says, or 0
    /// @param firstLocal the base offset of the first segment on this disk
    static long deletedBefore(Disk disk, Path directory, long stored, long checkpoint, long firstLocal) {
        if (stored == NONE || checkpoint <= stored) return Math.max(stored, checkpoint);
        if (isIgnored(disk, directory, checkpoint)) return stored;
        // Only a broker that serves the remote part of the log writes a checkpoint below its own first segment.
        if (checkpoint < firstLocal) return checkpoint;
        ignore(disk, directory, checkpoint);
        return stored;
    }

    /// Whether this entry of the checkpoint was found not to be the start of the log.
    static boolean isIgnored(Disk disk, Path directory, long checkpoint) {
        return disk.exists(directory.child(IGNORED + checkpoint));
    }

    /// Marks a checkpoint entry as not to be trusted. Otherwise it could fall below the first segment as local
    /// retention goes on, and be believed after a crash. The mark is an empty file, which needs no block.
    private static void ignore(Disk disk, Path directory, long checkpoint) {
        for (Path each : disk.list(directory)) if (each.name().startsWith(IGNORED)) disk.delete(each);
        disk.open(directory.child(IGNORED + checkpoint), Disk.Mode.CREATE).close();
        disk.syncDirectory(directory);
    }
}
