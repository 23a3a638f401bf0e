package moldau.broker.share;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.base.Task;
import moldau.state.share.SharePartitionKey;
import moldau.wire.Uuid;

/// The partitions of one share session, in the order in which its fetches read them. A partition whose records are all
/// finished is quiet: fetches skip it until its [HostedShare] wakes it. Callable from any event loop.
public final class ShareRotation {
    /// Quiet partitions are read this often, so that their leader does not unload them as unused.
    private static final long SWEEP_MS = 5_000;

    private final LinkedHashSet<SharePartitionKey> due = new LinkedHashSet<>();
    private final Set<SharePartitionKey> quiet = new LinkedHashSet<>();
    private final Map<Uuid, Integer> partitionCounts = new LinkedHashMap<>();
    /// The fetches that are under way. Each is told once that a partition is due again.
    private final Set<Task> listeners = new LinkedHashSet<>();
    private long sweepAtMs = Long.MIN_VALUE;
    private boolean isClosed;

    /// @return false if the session has it already
    synchronized boolean add(SharePartitionKey key) {
        if (quiet.contains(key) || !due.add(key)) return false;
        partitionCounts.merge(key.topicId(), 1, Integer::sum);
        return true;
    }

    synchronized void remove(SharePartitionKey key) {
        if (!due.remove(key) && !quiet.remove(key)) return;
        partitionCounts.computeIfPresent(key.topicId(), (_, count) -> count == 1 ? null : count - 1);
    }

    synchronized int size() {
        return due.size() + quiet.size();
    }

    public synchronized List<Uuid> topics() {
        return List.copyOf(partitionCounts.keySet());
    }

    /// Returns a copy of the partitions that are not quiet, in order.
    synchronized List<SharePartitionKey> due() {
        return new ArrayList<>(due);
    }

    /// As [#due], and runs `listener` when a further partition is woken.
    synchronized List<SharePartitionKey> listen(Task listener, long nowMs) {
        if (nowMs >= sweepAtMs) {
            sweepAtMs = nowMs + SWEEP_MS;
            markAllDue();
        }
        listeners.add(listener);
        return due();
    }

    synchronized void stopListening(Task listener) {
        listeners.remove(listener);
    }

    synchronized void moveToBack(Collection<SharePartitionKey> keys) {
        for (SharePartitionKey each : keys) if (due.contains(each)) due.addLast(each);
    }

    /// @return whether the partition has become quiet, so that the caller has to [#wake] it later
    synchronized boolean markQuiet(SharePartitionKey key) {
        return !isClosed && due.remove(key) && quiet.add(key);
    }

    public synchronized void markAllDue() {
        due.addAll(quiet);
        quiet.clear();
    }

    void wake(SharePartitionKey key) {
        List<Task> woken;
        synchronized (this) {
            if (!quiet.remove(key)) return;
            due.add(key);
            woken = List.copyOf(listeners);
            listeners.clear();
        }
        woken.forEach(Task::run);
    }

    /// The session has ended. A fetch that is still under way must not leave it registered with a partition.
    synchronized void close() {
        isClosed = true;
    }
}
