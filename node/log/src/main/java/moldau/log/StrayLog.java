package moldau.log;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.fault.Malformed;
import moldau.wire.Uuid;

/// The directory of a log that was found on a broker to which its partition is not assigned. The methods that take a
/// disk block.
///
/// @param partition its topic may be cut short, as in [LogName]
/// @param topicId null if the directory does not say
/// @param end the epoch of the last batch and the offset after it, or [EpochEnd#UNKNOWN] if the log is damaged there.
///     It is read from the segments, because the checkpoints lag behind them after a crash, and forget a stray log.
public record StrayLog(Path directory, TopicPartition partition, Uuid topicId, EpochEnd end, long bytes) {
    private static final EpochEnd EMPTY = new EpochEnd(-1, 0);
    private static final int WINDOW_BYTES = 64 << 10;

    /// @param known earlier findings on this disk, by directory. Their segments are read again only if their size has
    ///     changed.
    public static List<StrayLog> findAll(Disk disk, Map<Path, StrayLog> known) {
        var found = new ArrayList<StrayLog>();
        var scan = new BatchScan(WINDOW_BYTES);
        for (Path each : disk.list(Path.ROOT)) {
            LogName name = LogName.parse(each.name());
            if (name == null || name.kind() != LogName.Kind.STRAY || !disk.isDirectory(each)) continue;
            long bytes = KeptLog.sizeBytes(disk, each);
            EpochEnd end = known.get(each) instanceof StrayLog was && was.bytes == bytes ? was.end
                    : end(disk, each, scan);
            found.add(new StrayLog(each, name.partition(), topicId(disk, each), end, bytes));
        }
        return found;
    }

    /// Whether a leader has, or has let expire, every record of this log. A leader that answers with an earlier epoch
    /// has never seen the last one, and has other records at those offsets.
    ///
    /// @param ofLeader where the epoch of [#end] ends in the leader's log
    public boolean isCoveredBy(EpochEnd ofLeader) {
        return end.equals(EMPTY)
                || end.epoch() >= 0 && ofLeader.epoch() == end.epoch() && ofLeader.endOffset() >= end.endOffset();
    }

    private static Uuid topicId(Disk disk, Path directory) {
        try {
            return KeptLog.topicIdAt(disk, directory);
        } catch (Malformed _) {
            return null;
        }
    }

    private static EpochEnd end(Disk disk, Path directory, BatchScan scan) {
        List<String> files = disk.list(directory).stream().map(Path::name).toList();
        for (long base : files.stream().map(each -> SegmentFiles.offset(each, SegmentFiles.LOG))
                .filter(each -> each >= 0).sorted(Comparator.reverseOrder()).toList()) {
            try (Disk.File file = disk.open(SegmentFiles.path(directory, base, SegmentFiles.LOG), Disk.Mode.READ)) {
                if (file.size() == 0) continue;
                int indexed = lastIndexed(disk, SegmentFiles.path(directory, base, SegmentFiles.INDEX));
                EpochEnd end = endFrom(file, indexed, base, scan);
                return end.equals(EpochEnd.UNKNOWN) && indexed != 0 ? endFrom(file, 0, base, scan) : end;
            }
        }
        // A crash during a compaction can leave all records in such a file.
        return files.stream().anyMatch(each -> each.endsWith(SegmentFiles.SWAP)) ? EpochEnd.UNKNOWN : EMPTY;
    }

    /// The position in the last entry of an offset index, which saves reading the whole segment. It may be wrong.
    private static int lastIndexed(Disk disk, Path index) {
        if (!disk.exists(index)) return 0;
        try (Disk.File file = disk.open(index, Disk.Mode.READ)) {
            ByteBuffer position = ByteBuffer.allocate(Integer.BYTES);
            if (file.size() >= Integer.BYTES) file.read(file.size() - Integer.BYTES, position);
            return Math.max(0, position.getInt(0));
        }
    }

    private static EpochEnd endFrom(Disk.File segment, int position, long base, BatchScan scan) {
        if (segment.size() > Integer.MAX_VALUE) return EpochEnd.UNKNOWN;
        scan.over(segment, position, (int) segment.size(), WINDOW_BYTES);
        while (scan.next()) {
            if (scan.isAtEnd() && scan.isIntact() && scan.batch().lastOffset() >= base) {
                return new EpochEnd(scan.batch().leaderEpoch(), scan.batch().nextOffset());
            }
        }
        return EpochEnd.UNKNOWN;
    }

    /// The directory is renamed first, so that the next start finishes a deletion that a crash has interrupted.
    public void delete(Disk disk) {
        Path deleted = LogName.unused(disk, partition, LogName.Kind.DELETE, topicId);
        disk.rename(directory, deleted);
        disk.syncDirectory(Path.ROOT);
        Removal.deleteTree(disk, deleted);
    }
}
