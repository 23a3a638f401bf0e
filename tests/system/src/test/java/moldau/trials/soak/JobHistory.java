package moldau.trials.soak;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// What the producer and the workers of a queue were told. Every job must be in the log once, must reach a worker that
/// accepts it, and must not arrive before it is due. A job may be delivered again, but the broker may confirm only one
/// acceptance.
final class JobHistory {
    private final Map<Integer, Long> dueMs = new HashMap<>();
    private final BitSet acknowledged = new BitSet();
    private final BitSet accepted = new BitSet();
    private final BitSet confirmed = new BitSet();
    private final List<String> misses = new ArrayList<>();
    private int deliveries;

    /// @param dueAtMs 0 if the job has no delay
    synchronized void sent(int job, long dueAtMs) {
        dueMs.put(job, dueAtMs);
    }

    synchronized void acknowledged(int job) {
        acknowledged.set(job);
    }

    /// @param nowMs by the same clock as the broker's
    synchronized void delivered(int job, long nowMs) {
        deliveries++;
        if (!dueMs.containsKey(job)) misses.add("never sent: job " + job);
        else if (nowMs < dueMs.get(job)) misses.add("delivered " + (dueMs.get(job) - nowMs) + " ms early: job " + job);
    }

    /// @param isConfirmed whether the broker has reported that it stored the acceptance
    synchronized void accepted(int job, boolean isConfirmed) {
        accepted.set(job);
        if (!isConfirmed) return;
        if (confirmed.get(job)) misses.add("acceptance confirmed twice: job " + job);
        confirmed.set(job);
    }

    /// @param log the jobs that the topic has in the end
    synchronized List<String> judge(List<Integer> log) {
        var found = new ArrayList<>(misses);
        var present = new BitSet();
        for (int job : log) {
            if (present.get(job)) found.add("twice in the log: job " + job);
            present.set(job);
        }
        acknowledged.stream().forEach(job -> {
            if (!present.get(job)) found.add("lost: job " + job);
            if (!accepted.get(job)) found.add("never processed: job " + job);
        });
        return found;
    }

    synchronized String figures() {
        return "%d delayed, %d deliveries, %d jobs processed".formatted(
                dueMs.values().stream().filter(each -> each > 0).count(), deliveries, accepted.cardinality());
    }
}
