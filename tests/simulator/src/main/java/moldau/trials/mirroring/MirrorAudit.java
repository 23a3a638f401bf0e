package moldau.trials.mirroring;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import moldau.client.TopicPartition;
import moldau.wire.message.OffsetFetchResponse;
import moldau.wire.mirror.MirrorProgress;

/// Compares what clients can read at the two sites with each other, and with what the producers were told.
final class MirrorAudit {
    static final String TABLE = "table";
    static final List<TopicPartition> PARTITIONS = List.of(
            new TopicPartition("events", 0), new TopicPartition("events", 1), new TopicPartition(TABLE, 0));

    private final SiteAdmin source;
    private final SiteAdmin target;

    MirrorAudit(SiteAdmin source, SiteAdmin target) {
        this.source = source;
        this.target = target;
    }

    /// While the mirror runs: no partition has stopped, and no group would skip a record if it moved now.
    void whileMirroring(SiteWriter sender) {
        for (MirrorProgress each : target.report().partitions()) {
            BrokenPromise.unless(each.state() != MirrorProgress.State.STOPPED || each.topic().equals("trap"), "I79",
                    () -> "stopped without a cause: " + each);
        }
        target.committed().forEach((partition, row) -> {
            long end = target.offset(partition, -1, false);
            long limit = Math.min(end, sender.commitsSent.getOrDefault(partition, 0L));
            BrokenPromise.unless(row.committedOffset() <= limit && row.committedLeaderEpoch() < 0, "I78",
                    () -> partition + " ends at " + end + ", and the group is at " + row + " of " + sender.commitsSent);
        });
    }

    /// After a promotion, and before the group has moved on.
    void groupHasMoved(SiteWriter sender) {
        var theirs = source.committed();
        var ours = target.committed();
        sender.commitsDone.forEach((partition, done) -> {
            OffsetFetchResponse.Partition here = ours.get(partition);
            // A commit that the writer gave up on may arrive late, and replace a newer one at the source.
            boolean isEqual = here != null && here.metadata().equals("at " + here.committedOffset())
                    && List.of(done, theirs.get(partition).committedOffset()).contains(here.committedOffset());
            boolean isDeleted = here != null && here.committedOffset() == target.offset(partition, -2, false)
                    && Math.min(done, theirs.get(partition).committedOffset()) < here.committedOffset();
            BrokenPromise.unless(isEqual || isDeleted, "I78", () -> partition + ": " + here + " instead of " + done);
        });
    }

    /// After the topics have become writable, and all writers have ended.
    ///
    /// @param isLossless whether the target must have all that the source has committed
    void afterwards(boolean isLossless, List<SiteWriter> local) {
        for (TopicPartition each : PARTITIONS) {
            for (SiteAdmin side : List.of(source, target)) {
                side.until("no transaction is open in " + each + " (I77)",
                        () -> side.offset(each, -1, true) == side.offset(each, -1, false));
            }
            SortedMap<Long, String> here = target.read(each, true);
            SortedMap<Long, String> there = source.read(each, true);
            long start = Math.max(target.offset(each, -2, false), source.offset(each, -2, false));
            var own = new TreeMap<Long, String>();
            for (SiteWriter writer : local) own.putAll(writer.stored.getOrDefault(each, Map.of()));
            own.forEach((offset, text) -> BrokenPromise.unless(isKept(each, here, offset, text), "I77",
                    () -> "offset " + offset + " of " + each + " is " + here.get(offset) + ", not " + text));
            here.tailMap(start).forEach((offset, text) -> {
                boolean isOwn = !local.isEmpty() && text.contains(target.site.name);
                BrokenPromise.unless(isOwn || isKept(each, there, offset, text), "I76",
                        () -> "offset " + offset + " of " + each + " is " + text + ", and " + there.get(offset));
            });
            if (!isLossless) continue;
            there.tailMap(start).forEach((offset, text) -> BrokenPromise.unless(isKept(each, here, offset, text), "I76",
                    () -> "offset " + offset + " of " + each + " is " + here.get(offset) + ", not " + text));
        }
    }

    /// Whether the record is at its offset, or was compacted away for a later one with its key.
    private static boolean isKept(TopicPartition partition, SortedMap<Long, String> log, long offset, String text) {
        if (log.containsKey(offset) || !partition.topic().equals(TABLE)) return text.equals(log.get(offset));
        String key = text.substring(0, text.indexOf('=') + 1);
        return log.tailMap(offset).values().stream().anyMatch(each -> each.startsWith(key));
    }
}
