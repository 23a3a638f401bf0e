package moldau.replay;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import moldau.client.Consumer;
import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.engine.stored.ShortRanges;

/// Reads ranges of offsets with a consumer that has no group.
///
/// @param poll polls that consumer. The console's also charges the records to the node's memory.
/// @param readsAhead whether records may be kept beyond their poll
public record RangeReader(Consumer consumer, Poll poll, boolean readsAhead) {
    /// The settings for the topic that is replayed.
    public static final Map<String, String> OF_SOURCE = settings("read_committed", 512 << 10);
    /// The settings for looking up single records, which an open transaction must not hide.
    public static final Map<String, String> OF_LOOKUPS = settings("read_uncommitted", 64 << 10);
    /// The settings for finding out which offsets are committed, and which records a replay has copied.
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
        }, true);
    }

    /// The offsets of a partition from `from` on, and below `before`.
    record Range(TopicPartition partition, long from, long before) {}

    /// Hands over the records of one range after the other. Short ranges are fetched together.
    void read(List<Range> ranges, BooleanSupplier isDone, Taker taker) {
        var left = new ArrayDeque<>(ranges);
        while (!left.isEmpty() && !isDone.getAsBoolean()) {
            var ahead = new ShortRanges<Received>();
            var taken = new ArrayList<Range>();
            while (left.poll() instanceof Range next) {
                taken.add(next);
                if (!readsAhead || !ahead.add(next.partition, next.from, next.before)) break;
            }
            ahead.read(consumer, () -> consumer.poll(WAIT).stream().map(RangeReader::polled).toList());
            for (Range each : taken) {
                if (isDone.getAsBoolean()) return;
                ShortRanges.Head<Received> head = ahead.take(each.partition, each.from);
                long next = each.from;
                for (Received record : head.read()) {
                    if (isDone.getAsBoolean()) return;
                    // After a truncation, the consumer has begun again at the start of the log.
                    if (record.offset() >= next) taker.take(record);
                    next = Math.max(next, record.offset() + 1);
                }
                read(each.partition, head.next(), each.before, isDone, taker);
            }
        }
    }

    private static ShortRanges.Polled<Received> polled(Received it) {
        int bytes = (it.key() == null ? 0 : it.key().length) + (it.value() == null ? 0 : it.value().length)
                + it.headers().stream().mapToInt(each -> each.value() == null ? 0 : each.value().remaining()).sum();
        return new ShortRanges.Polled<>(new TopicPartition(it.topic(), it.partition()), it.offset(), bytes, () -> it);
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
