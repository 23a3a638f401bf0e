package moldau.replay;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import moldau.client.Consumer;
import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;

/// Reads ranges of offsets with a consumer that has no group.
///
/// @param poll polls that consumer. The console's also charges the records to the node's memory.
public record RangeReader(Consumer consumer, Poll poll) {
    /// The settings for the topic that is replayed.
    public static final Map<String, String> OF_SOURCE = settings("read_committed", 512 << 10);
    /// The settings for looking up single records, which an open transaction must not hide.
    public static final Map<String, String> OF_LOOKUPS = settings("read_uncommitted", 64 << 10);
    /// The settings for finding out which offsets are committed, and where a topic's producers put their keys.
    public static final Map<String, String> OF_COMMITTED = settings("read_committed", 64 << 10);

    private static final Duration WAIT = Duration.ofMillis(50);
    private static final Duration SILENCE_MAX = Duration.ofSeconds(30);

    @FunctionalInterface
    public interface Taker {
        void take(Received record);
    }

    @FunctionalInterface
    public interface Poll {
        /// Hands over the next records, except those at `before` and later.
        void poll(Duration timeout, long before, Taker taker);
    }

    private static Map<String, String> settings(String isolation, int fetchBytes) {
        // A consumer fetches ahead. At the end of a partition, a long poll would hold up the read of the next one.
        return Map.of("isolation.level", isolation, "max.partition.fetch.bytes", Integer.toString(fetchBytes),
                "fetch.max.wait.ms", "5", "auto.offset.reset", "earliest", "enable.auto.commit", "false",
                "allow.auto.create.topics", "false");
    }

    public static RangeReader of(Consumer consumer) {
        return new RangeReader(consumer, (timeout, before, taker) -> {
            for (Received each : consumer.poll(timeout)) if (each.offset() < before) taker.take(each);
        });
    }

    /// @param before must not lie beyond the partition's end
    /// @param isDone ends the reading early; it is asked between polls
    void read(TopicPartition partition, long from, long before, BooleanSupplier isDone, Taker taker) {
        if (from >= before) return;
        consumer.assign(List.of(partition));
        consumer.seek(partition, from);
        long movedNanos = System.nanoTime();
        for (long position = from; position < before && !isDone.getAsBoolean(); ) {
            long first = position;
            poll.poll(WAIT, before, record -> {
                if (record.offset() >= first) taker.take(record);
            });
            position = consumer.position(partition);
            if (position < first) throw new ReplayFailure(partition + " was truncated while it was read.");
            if (position > first) movedNanos = System.nanoTime();
            if (System.nanoTime() - movedNanos > SILENCE_MAX.toNanos()) {
                throw new Unreachable(partition + " returned no records within " + SILENCE_MAX.toSeconds() + " s");
            }
        }
    }
}
