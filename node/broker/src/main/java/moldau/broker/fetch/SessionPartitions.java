package moldau.broker.fetch;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import moldau.base.Checks;
import moldau.broker.fetch.FetchSession.Key;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.wire.Errors;

/// The partitions of a fetch session, and which of them the next request has to read. On the connection's event loop.
///
/// A partition is due until a read finds it [quiet][Lookup#isQuiet]. It is due again when a request names it, or when
/// its watch reports a change. So a request costs nothing for the partitions in which nothing happens.
final class SessionPartitions {
    /// All partitions are read this often. A replica selector can then change its choice for a quiet partition, and a
    /// change that a bug has left unreported is only late.
    static final long SWEEP_MS = 5_000;

    private final LinkedHashMap<Key, Asked> all = new LinkedHashMap<>();
    private List<Asked> due = new ArrayList<>();
    /// Null while nothing is watched, and then all partitions are due.
    private FetchWatches watches;
    private long nextRank;
    private long sweptMs;
    private long heapBytes;

    int size() {
        return all.size();
    }

    /// The memory that the partitions take.
    long heapBytes() {
        return heapBytes;
    }

    Collection<Asked> all() {
        return all.values();
    }

    Asked get(Key key) {
        return all.get(key);
    }

    /// Adds a partition behind all others, or in the place of the one with the same key.
    void put(Key key, Asked asked) {
        Asked replaced = all.put(key, asked);
        asked.rank = replaced == null ? nextRank++ : replaced.rank;
        if (replaced == null) heapBytes += heapBytes(key);
        else forget(replaced);
        markDue(asked);
    }

    void remove(Key key) {
        Asked removed = all.remove(key);
        if (removed == null) return;
        heapBytes -= heapBytes(key);
        forget(removed);
    }

    private static int heapBytes(Key key) {
        return Asked.HEAP_BYTES + (key.topic() == null ? 0 : key.topic().length());
    }

    private void forget(Asked asked) {
        asked.isDue = false;
        if (watches != null) watches.close(asked);
    }

    void markDue(Asked asked) {
        if (!asked.isDue) due.add(asked);
        asked.isDue = true;
    }

    /// Returns what a new request has to read, in the order in which it is served.
    List<Asked> takeDue(Reading.Terms terms, Shard home) {
        long nowMs = home.clock().nowMs();
        boolean sweeps = watches == null || nowMs - sweptMs >= SWEEP_MS;
        if (watches == null) watches = FetchWatches.ofSession();
        for (PartitionWatch each : watches.takeNews()) if (!each.isClosed) markDue(each.asked);
        for (PartitionWatch each : watches.takeChanges()) if (!each.isClosed) markDue(each.asked);
        if (Checks.ALL) checkSkipped(terms, home);
        if (sweeps) sweep(nowMs);
        List<Asked> taken = due;
        due = new ArrayList<>();
        taken.removeIf(each -> !each.isDue);
        for (Asked each : taken) each.isDue = false;
        taken.sort(Asked.BY_RANK);
        return taken;
    }

    private void sweep(long nowMs) {
        sweptMs = nowMs;
        for (Asked each : all.values()) {
            if (each.watch != null) each.watch.isSwept = !each.isDue;
            markDue(each);
        }
    }

    /// The partitions of other event loops cannot be looked at from here, so [Part] checks those at each sweep.
    private void checkSkipped(Reading.Terms terms, Shard home) {
        for (Asked each : all.values()) {
            if (each.isDue || each.watch == null || each.watch.loop.shard != home) continue;
            Partition partition = Lookup.partition(home, each);
            if (partition != null && partition.hasNewsPending()) continue;
            assert partition != null && partition == each.watch.unchanged() && !each.isNews()
                    && Lookup.isQuiet(partition, each, terms) : "I101: a fetch would skip a change of " + each;
        }
    }

    /// Returns the watches for the request that has just called [#takeDue].
    FetchWatches watches() {
        return watches;
    }

    /// Notes what a response has read. Partitions with records go to the end, so that the others come first next time.
    void answered(List<Asked> read) {
        for (Asked each : read) {
            if (each.hasRecords()) each.rank = nextRank++;
            if (each.watch == null || !each.watch.wasQuiet || each.error != Errors.NONE) markDue(each);
        }
    }

    /// Releases the watches on all event loops. The next request, if there is one, reads every partition.
    void unwatch() {
        if (watches != null) all.values().forEach(watches::close);
        watches = null;
    }
}
