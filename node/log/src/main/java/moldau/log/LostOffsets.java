package moldau.log;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.fault.DiskFault;

/// The offsets whose records a log has given up. The snapshots of its producers still remember those batches, and the
/// segments cannot tell them from batches that retention or compaction has removed. On the log's loop.
///
/// Each range is the name of an empty file, `moldau-lost-OFFSET-END.deleted`. It is created before its [Gap] is closed,
/// and a crash keeps the changes of a directory in order. As with a [Seal], the suffix makes a broker delete the file
/// if it would not keep it up to date.
final class LostOffsets {
    private static final String PREFIX = "moldau-lost-";
    private static final Pattern NAME = Pattern.compile(PREFIX + "(\\d+)-(\\d+)" + Pattern.quote(SegmentFiles.DELETED));

    private final Log log;
    /// They may overlap.
    private final Set<Range> ranges = new LinkedHashSet<>();

    private record Range(long offset, long endOffset) {
        String name() {
            return PREFIX + offset + "-" + endOffset + SegmentFiles.DELETED;
        }
    }

    LostOffsets(Log log) {
        this.log = log;
    }

    /// Takes note of a file in the directory of a log that is being opened.
    ///
    /// @return whether it names a range
    boolean found(String name) {
        Matcher parts = NAME.matcher(name);
        if (!parts.matches()) return false;
        try {
            var range = new Range(Long.parseLong(parts.group(1)), Long.parseLong(parts.group(2)));
            return range.offset < range.endOffset && range.name().equals(name) && ranges.add(range);
        } catch (NumberFormatException _) {
            return false;
        }
    }

    /// Fits the ranges to the log as its opening leaves it.
    ///
    /// @param gaps they are decided anew, because a replica that has their records may be back
    void opened(Collection<Gap> gaps) {
        forgetFrom(log.endOffset());
        for (Gap each : gaps) forget(each.offset(), each.endOffset());
        for (Range each : List.copyOf(ranges)) {
            if (each.endOffset <= log.startOffset() && !mayBeRetried(each.offset, each.endOffset)) delete(each);
        }
    }

    boolean isEmpty() {
        return ranges.isEmpty();
    }

    boolean has(long offset) {
        return ranges.stream().anyMatch(each -> offset >= each.offset && offset < each.endOffset);
    }

    /// Whether a batch in `[from, to)` could be taken for the original of a retry.
    boolean mayBeRetried(long from, long to) {
        return !log.knowsProducers() || log.producers().hasBatchIn(from, to);
    }

    /// @throws DiskFault of kind FULL if the file system has no room even for a name
    void add(long from, long to) {
        assert from >= 0 && from < to : from + " to " + to;
        var range = new Range(from, to);
        log.durable().lease().open(path(range), Disk.Mode.CREATE).close();
        log.durable().directoryChanged();
        ranges.add(range);
    }

    /// The offsets from `offset` on will get other records.
    void forgetFrom(long offset) {
        forget(offset, Long.MAX_VALUE);
    }

    private void forget(long from, long to) {
        for (Range each : List.copyOf(ranges)) {
            if (Math.max(from, each.offset) >= Math.min(to, each.endOffset)) continue;
            if (each.offset < from) keep(each.offset, from);
            if (each.endOffset > to) keep(to, each.endOffset);
            delete(each);
        }
    }

    /// This log is a copy in another log directory, which inherits the producers of its original too.
    void become(LostOffsets original) {
        for (Range each : original.ranges) if (!ranges.contains(each)) keep(each.offset, each.endOffset);
        for (Range each : List.copyOf(ranges)) if (!original.ranges.contains(each)) delete(each);
    }

    /// As [#add], for a step that cannot wait for room.
    void keep(long from, long to) {
        try {
            add(from, to);
        } catch (DiskFault fault) {
            if (fault.kind() != DiskFault.Kind.FULL) throw fault;
            ranges.add(new Range(from, to));
        }
    }

    private void delete(Range range) {
        log.durable().lease().delete(path(range));
        log.durable().directoryChanged();
        ranges.remove(range);
    }

    private Path path(Range range) {
        return log.directory().child(range.name());
    }
}
