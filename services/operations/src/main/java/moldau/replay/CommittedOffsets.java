package moldau.replay;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.ClusterAdmin;

/// Tells whether a `read_committed` consumer gets the record at an offset. It remembers each partition's last fetch,
/// because dead letters mostly come in the order of their original records.
final class CommittedOffsets {
    private static final int WINDOW_OFFSETS = 500;

    enum State {
        COMMITTED,
        /// The record was aborted, or is no longer in the log.
        ABSENT,
        /// An open transaction begins at or before the offset.
        UNDECIDED,
        /// The caller may not read the partition, or it does not respond.
        UNREADABLE
    }

    private record Bounds(long start, long stable, long end) {}

    /// @param committed the sorted offsets of the committed records from `from` to `before`
    private record Window(long from, long before, long[] committed) {}

    private final ClusterAdmin admin;
    private final RangeReader reader;
    private final LongConsumer memory;
    private final Map<TopicPartition, Bounds> bounds = new HashMap<>();
    private final Map<TopicPartition, Window> windows = new HashMap<>();
    private final Set<TopicPartition> unreadable = new HashSet<>();

    CommittedOffsets(ClusterAdmin admin, RangeReader committed, LongConsumer memory) {
        this.admin = admin;
        this.reader = committed;
        this.memory = memory;
    }

    State at(TopicPartition partition, long offset) {
        if (unreadable.contains(partition)) return State.UNREADABLE;
        try {
            Bounds known = bounds.computeIfAbsent(partition, this::lookUpBounds);
            if (offset < known.start || offset >= known.end) return State.ABSENT;
            if (offset >= known.stable) return State.UNDECIDED;
            Window window = windows.compute(partition, (_, last) ->
                    last != null && last.from <= offset && offset < last.before ? last
                            : read(partition, offset, known.stable));
            return Arrays.binarySearch(window.committed, offset) >= 0 ? State.COMMITTED : State.ABSENT;
        } catch (Refused | Unreachable e) {
            if (e instanceof Unreachable silent && silent.isInterruption()) throw e;
            unreadable.add(partition);
            return State.UNREADABLE;
        }
    }

    private Bounds lookUpBounds(TopicPartition partition) {
        memory.accept(WINDOW_OFFSETS * Long.BYTES);
        List<TopicPartition> one = List.of(partition);
        return new Bounds(admin.offsets().at(one, AdminOffsets.EARLIEST).get(partition),
                reader.consumer().endOffsets(one).get(partition),
                admin.offsets().at(one, AdminOffsets.LATEST).get(partition));
    }

    private Window read(TopicPartition partition, long from, long stable) {
        var offsets = new ArrayList<Long>();
        reader.read(partition, from, stable, () -> !offsets.isEmpty(), record -> {
            if (offsets.size() < WINDOW_OFFSETS) offsets.add(record.offset());
        });
        return new Window(from, offsets.isEmpty() ? stable : offsets.getLast() + 1,
                offsets.stream().mapToLong(Long::longValue).toArray());
    }
}
