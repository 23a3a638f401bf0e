package moldau.broker.share;

import java.time.Duration;
import java.util.function.LongConsumer;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.log.TimeSearch;

/// Where a share group begins in a partition: `share.auto.offset.reset`.
final class FirstOffset {
    private static final String BY_DURATION = "by_duration:";
    private static final long UNKNOWN = -1;
    private static final long PAUSE_NANOS = 50_000_000;

    private FirstOffset() {}

    /// @param found gets -1 if we lead no more, or the log cannot be read; on the partition's loop
    static void find(Partition partition, String rule, LongConsumer found) {
        Shard shard = partition.shard();
        if (!partition.isLeader()) {
            found.accept(UNKNOWN);
        } else if (rule.equals("earliest")) {
            found.accept(partition.log().startOffset());
        } else if (!partition.leading().knowsHighWatermark()) {
            shard.loop().at(shard.clock().nowNanos() + PAUSE_NANOS, () -> find(partition, rule, found));
        } else if (rule.startsWith(BY_DURATION)) {
            Duration back = Duration.parse(rule.substring(BY_DURATION.length()));
            long wallMs = shard.clock().wallMs();
            long end = partition.log().highWatermark();
            TimeSearch search = partition.log().searchTime(
                    back.compareTo(Duration.ofMillis(wallMs)) >= 0 ? 0 : wallMs - back.toMillis(), end);
            var offset = new long[1];
            shard.work().run(null, () -> offset[0] = search.run().offset(), shard.loop(),
                    failure -> found.accept(failure != null ? UNKNOWN : offset[0] < 0 ? end : offset[0]));
        } else {
            found.accept(partition.log().highWatermark());
        }
    }
}
