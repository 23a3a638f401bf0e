package moldau.log;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.fault.DiskFault;

/// The files in which [Offcuts] and [Excision] keep what a recovery has taken out of a log.
///
/// They may hold a record's only copy. So one is deleted only when its records would be gone from the log too:
/// retention has passed its offset, and the file is older than `retention.ms`.
final class SetAsideFiles {
    static final String CUT = ".log.cut";
    static final String CORRUPT = ".log.corrupt";

    private record Kept(String name, long baseOffset, long modifiedMs) {}

    private final Log log;
    private final List<Kept> kept = new ArrayList<>(0);

    SetAsideFiles(Log log) {
        this.log = log;
    }

    /// Blocks.
    ///
    /// @param names of the files in the log's directory
    void opened(Disk disk, Collection<String> names) {
        for (String name : names) {
            long base = Math.max(SegmentFiles.offset(name, CUT), SegmentFiles.offset(name, CORRUPT));
            if (base < 0) continue;
            try (Disk.File file = disk.open(log.directory().child(name), Disk.Mode.READ)) {
                kept.add(new Kept(name, base, file.modifiedWallMs()));
            } catch (DiskFault _) {
                // The disk had no room for it, or a person has taken it over. The log does not need it.
            }
        }
    }

    /// Returns the files that are to be deleted now, and forgets them.
    List<Path> takeExpired(long nowMs) {
        LogSettings settings = log.settings();
        if (kept.isEmpty() || !settings.deletes()) return List.of();
        List<Kept> expired = kept.stream().filter(each -> each.baseOffset < log.earliestOffset()
                && settings.hasExpired(each.modifiedMs, nowMs)).toList();
        kept.removeAll(expired);
        return expired.stream().map(each -> log.directory().child(each.name)).toList();
    }
}
