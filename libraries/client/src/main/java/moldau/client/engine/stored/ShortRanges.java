package moldau.client.engine.stored;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import moldau.base.fault.Malformed;
import moldau.client.Consumer;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;

/// Reads short ranges of many partitions at once, for a caller who needs them one after the other and would otherwise
/// wait a round trip for each. It is only a head start. The caller reads the rest of each range as it would read a long
/// one, and so meets any error itself.
///
/// @param <R> a record or a batch
public final class ShortRanges<R> {
    /// The most offsets of all ranges together. Beyond that, round trips grow with the records in any case.
    private static final int OFFSETS_MAX = 8_192;
    private static final int BYTES_MAX = 4 << 20;
    /// A partition that has no leader must not hold up those before it for long.
    private static final long SILENCE_NANOS_MAX = 2_000_000_000L;

    /// @param offset that of the record, or the first of the batch
    /// @param kept returns a value that outlasts the next poll
    public record Polled<R>(TopicPartition partition, long offset, int bytes, Supplier<R> kept) {}

    /// The beginning of a range.
    ///
    /// @param next the offset at which the caller goes on
    public record Head<R>(List<R> read, long next) {}

    private final Map<TopicPartition, Head<R>> heads = new HashMap<>();
    /// The end of each range that is not read yet.
    private final Map<TopicPartition, Long> ends = new HashMap<>();
    private long offsets;
    private long bytes;

    /// @return false if there is no room for the range
    public boolean add(TopicPartition partition, long from, long before) {
        if (heads.containsKey(partition) || before - from > OFFSETS_MAX - offsets) return false;
        heads.put(partition, new Head<>(new ArrayList<>(), from));
        if (from < before) ends.put(partition, before);
        offsets += Math.max(0, before - from);
        return true;
    }

    /// Blocks, and replaces the consumer's assignment.
    ///
    /// @param poll polls that consumer once
    public void read(Consumer consumer, Supplier<List<Polled<R>>> poll) {
        if (ends.size() < 2) return;
        consumer.assign(List.copyOf(ends.keySet()));
        ends.keySet().forEach(each -> consumer.seek(each, heads.get(each).next));
        try {
            long movedNanos = System.nanoTime();
            while (!ends.isEmpty() && bytes < BYTES_MAX && System.nanoTime() - movedNanos < SILENCE_NANOS_MAX) {
                if (keep(consumer, poll.get())) movedNanos = System.nanoTime();
            }
        } catch (Refused | Unreachable | Malformed _) {
            // The caller gets the error when it comes to the partition that has caused it.
        }
        consumer.assign(List.of());
    }

    /// @return whether any partition has moved
    private boolean keep(Consumer consumer, List<Polled<R>> polled) {
        var byPartition = polled.stream().collect(Collectors.groupingBy(Polled::partition));
        boolean hasMoved = false;
        for (TopicPartition partition : List.copyOf(ends.keySet())) {
            Head<R> head = heads.get(partition);
            long position = consumer.position(partition);
            if (position == head.next) continue;
            hasMoved = true;
            boolean isTruncated = position < head.next;
            if (!isTruncated) {
                for (Polled<R> each : byPartition.getOrDefault(partition, List.of())) {
                    if (each.offset >= ends.get(partition)) break;
                    head.read.add(each.kept.get());
                    bytes += each.bytes;
                }
                heads.put(partition, new Head<>(head.read, position));
            }
            if (isTruncated || position >= ends.get(partition)) {
                ends.remove(partition);
                consumer.pause(List.of(partition));
            }
        }
        return hasMoved;
    }

    /// Returns what has been read of a range, and forgets it. That is nothing for a range that had no room.
    public Head<R> take(TopicPartition partition, long from) {
        return Objects.requireNonNullElse(heads.remove(partition), new Head<>(List.of(), from));
    }
}
