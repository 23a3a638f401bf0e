package moldau.status;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.Consumer;
import moldau.client.TopicPartition;

/// Finds the lag in time for a caller that polls every few seconds indefinitely. No record is fetched for a group that
/// keeps up with a busy partition: its time is estimated from the end offsets of the previous polls. Not thread-safe.
public final class LagAges {

    /// After a longer pause between polls, the earlier end offsets are discarded as too old for estimates.
    private static final long PAUSE_MS = 30_000;

    private final LagTimes times;
    /// The times of the polls, and each partition's end offsets at those. The latest comes first, and -1 is unknown.
    private final long[] pollsMs;
    private final Map<TopicPartition, long[]> trails = new HashMap<>();

    /// @param consumers creates a new consumer with the given overrides of its settings
    /// @param pollsInAMinute the estimates cover a minute, as a healthy Streams application commits every 30 seconds
    public LagAges(Function<Map<String, String>, Consumer> consumers, int pollsInAMinute) {
        this.times = new LagTimes(new WrittenAt(consumers), new Retention());
        this.pollsMs = new long[pollsInAMinute + 1];
    }

    /// Notes a poll's end offsets, and reads what [#timed] needs for these lags. Blocks.
    ///
    /// @param brokers the ids of the brokers that respond
    public void learn(ClusterAdmin admin, Map<TopicPartition, Long> ends, Stream<PartitionLag> lags,
            List<Integer> brokers) {
        long nowMs = System.currentTimeMillis();
        if (nowMs < pollsMs[0] || nowMs - pollsMs[0] > PAUSE_MS) trails.clear();
        push(pollsMs, nowMs);
        trails.keySet().retainAll(ends.keySet());
        ends.forEach((partition, end) -> {
            long[] trail = trails.get(partition);
            // An end that goes back belongs to another log.
            if (trail == null || end < trail[0]) {
                trail = new long[pollsMs.length];
                Arrays.fill(trail, PartitionLag.UNKNOWN);
                trails.put(partition, trail);
            }
            push(trail, end);
        });
        times.learn(admin, lags, this::needsRecord, brokers);
    }

    private static void push(long[] latestFirst, long value) {
        System.arraycopy(latestFirst, 0, latestFirst, 1, latestFirst.length - 1);
        latestFirst[0] = value;
    }

    /// What is left in a quiet partition may be only a marker, which no estimate can tell. It is read after two
    /// polls without a write, by when most groups that keep up have committed.
    private boolean needsRecord(PartitionLag lag) {
        long[] trail = trails.get(lag.partition());
        return trail != null && (trail[0] == trail[2] || estimatedMs(lag) < 0 || times.writtenMs(lag) >= 0);
    }

    public PartitionLag timed(PartitionLag lag) {
        return lag.timed(this::writtenMs, times.retention(), pollsMs[0]);
    }

    private long writtenMs(PartitionLag lag) {
        long readMs = times.writtenMs(lag);
        return readMs >= 0 ? readMs : estimatedMs(lag);
    }

    /// Assumes that records arrived at a constant rate between two polls.
    private long estimatedMs(PartitionLag lag) {
        long[] trail = trails.get(lag.partition());
        if (trail == null || lag.next() >= trail[0]) return PartitionLag.UNKNOWN;
        for (int i = 1; i < trail.length && trail[i] >= 0; i++) {
            if (lag.next() < trail[i]) continue;
            double part = (lag.next() - trail[i] + 0.5) / (trail[i - 1] - trail[i]);
            return pollsMs[i] + (long) (part * (pollsMs[i - 1] - pollsMs[i]));
        }
        return PartitionLag.UNKNOWN;
    }
}
