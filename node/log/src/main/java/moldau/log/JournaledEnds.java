package moldau.log;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import moldau.base.Path;

/// How far the logs of a directory have reached, by the entries that its journal had at the start. On any thread.
///
/// A log gets an entry only when all bytes before it are durable. So no crash explains a log that is recovered up to
/// less: its disk has lost what it had confirmed.
final class JournaledEnds {
    /// By the directories of the logs that have not been opened yet.
    private final Map<Path, End> ends = new ConcurrentHashMap<>();

    private record End(long baseOffset, long position) {
        End orLater(End other) {
            return other.baseOffset > baseOffset ? other : this;
        }
    }

    /// @param position at which the last entry of the segment ends
    void add(Path segment, long position) {
        var end = new End(SegmentFiles.offset(segment.name(), SegmentFiles.LOG), position);
        ends.merge(segment.parent(), end, End::orLater);
    }

    /// Notes a loss in a log that has just been opened. Only its first opening counts, because it may be cut later.
    void compare(Log log, Workbench bench) {
        if (!(ends.remove(log.directory()) instanceof End end)) return;
        Segment active = log.segments.active();
        boolean isShort = end.baseOffset == active.baseOffset ? end.position > active.size(bench)
            : end.baseOffset > active.baseOffset;
        if (isShort) log.losses().lacksFlushedEnd("it ends before records that the journal had");
    }
}
