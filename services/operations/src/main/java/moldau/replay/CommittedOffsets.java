package moldau.replay;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.client.Admin;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;

/// Tells whether a `read_committed` consumer gets the record at an offset. It remembers runs of offsets, so that
/// dead letters of neighbouring records cost one fetch.
final class CommittedOffsets {
    private static final int RUNS_MAX = 4_096;
    static final int HEAP_BYTES = RUNS_MAX * 96;

    enum State {
        COMMITTED,
        /// The record was aborted, or is no longer in the log.
        ABSENT,
        /// An open transaction begins at or before the offset.
        UNDECIDED,
        /// The caller may not read the partition, or it does not respond.
        UNREADABLE
    }

    private record Run(long before, State state) {}

    private final Admin admin;
    private final RangeReader reader;
    /// The known runs of each partition, by their first offset.
    private final Map<TopicPartition, TreeMap<Long, Run>> known = new HashMap<>();
    private int runCount;

    CommittedOffsets(Admin admin, RangeReader committed) {
        this.admin = admin;
        this.reader = committed;
    }

    State at(TopicPartition partition, long offset) {
        if (offset < 0 || offset == Long.MAX_VALUE) return State.ABSENT;
        if (runCount > RUNS_MAX) {
            known.clear();
            runCount = 0;
        }
        TreeMap<Long, Run> runs = known.computeIfAbsent(partition, _ -> new TreeMap<>());
        try {
            if (runs.isEmpty()) addBounds(partition, runs);
            if (firstUnknown(runs, offset) == offset) read(partition, offset, runs);
        } catch (Refused | Unreachable e) {
            if (e instanceof Unreachable silent && silent.isInterruption()) throw e;
            runs.clear();
            add(runs, 0, Long.MAX_VALUE, State.UNREADABLE);
        }
        return runs.floorEntry(offset).getValue().state;
    }

    private void addBounds(TopicPartition partition, TreeMap<Long, Run> runs) {
        List<TopicPartition> one = List.of(partition);
        long start = admin.offsets(one, Admin.EARLIEST).get(partition);
        long stable = Math.max(start, reader.consumer().endOffsets(one).get(partition));
        long end = Math.max(stable, admin.offsets(one, Admin.LATEST).get(partition));
        add(runs, 0, start, State.ABSENT);
        add(runs, stable, end, State.UNDECIDED);
        add(runs, end, Long.MAX_VALUE, State.ABSENT);
    }

    private void read(TopicPartition partition, long from, TreeMap<Long, Run> runs) {
        long before = runs.higherKey(from);
        var offsets = new ArrayList<Long>();
        reader.read(partition, from, before, () -> !offsets.isEmpty(), record -> offsets.add(record.offset()));
        if (offsets.isEmpty()) add(runs, from, before, State.ABSENT);
        long next = from;
        for (long each : offsets) {
            add(runs, next, each, State.ABSENT);
            next = each + 1;
            add(runs, each, next, State.COMMITTED);
        }
    }

    private static long firstUnknown(TreeMap<Long, Run> runs, long from) {
        Map.Entry<Long, Run> run = runs.floorEntry(from);
        return run == null ? from : Math.max(from, run.getValue().before);
    }

    private void add(TreeMap<Long, Run> runs, long from, long before, State state) {
        if (from >= before) return;
        Map.Entry<Long, Run> previous = runs.lowerEntry(from);
        boolean continues = previous != null && previous.getValue().equals(new Run(from, state));
        runs.put(continues ? previous.getKey() : from, new Run(before, state));
        if (!continues) runCount++;
    }
}
