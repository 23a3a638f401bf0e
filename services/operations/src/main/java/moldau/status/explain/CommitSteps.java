package moldau.status.explain;

import static moldau.base.Amounts.span;

import java.util.Collection;
import java.util.List;
import moldau.client.TopicPartition;

/// Whether the samples are far enough apart to judge a consumer group. Its offsets advance in steps: Apache's consumer
/// commits between polls of 500 records, and other applications once in a minute. Between two steps a slow consumer
/// looks like one that has stopped, and just after a step like one that is catching up.
final class CommitSteps {
    /// This is taken to hold at least one step where the coordinator does not say when the group commits, and to show
    /// small differences between rates.
    private static final long LONG_MS = 60_000;
    /// A consumer that commits rarely may also fetch rarely, but not more rarely than it has to poll.
    private static final long POLL_INTERVAL_MS = 300_000;

    private final Inquest it;
    /// How long the samples must be apart at least; 0 if they are.
    private long neededMs;

    CommitSteps(Inquest it) {
        this.it = it;
    }

    /// Whether the offsets have stood still for less than two of the group's usual intervals.
    boolean isBetweenSteps(Collection<TopicPartition> partitions) {
        return Math.max(it.windowMs, it.commitAgeMs(partitions)) < patienceMs();
    }

    /// For how long a consumer that works may show no sign of it.
    long patienceMs() {
        return Math.min(2 * intervalMs(), POLL_INTERVAL_MS);
    }

    /// Notes that these partitions have a backlog and have not moved, which may mean nothing yet.
    void awaitNext(List<TopicPartition> stalled) {
        if (stalled.isEmpty() || it.now.isQueue()) return;
        if (!it.now.activity().isCoordinator()) {
            awaitsMore();
        } else if (isBetweenSteps(stalled)) {
            it.facts.add("The group commits about every " + span(intervalMs()) + ".");
            neededMs = Math.max(neededMs, it.windowMs + Math.max(1, intervalMs() - it.commitAgeMs(stalled)));
        }
    }

    /// Notes that only a long watch can tell, and returns whether this one has been shorter.
    boolean awaitsMore() {
        if (it.now.isQueue() || isLongWatch()) return false;
        neededMs = Math.max(neededMs, LONG_MS);
        return true;
    }

    boolean isLongWatch() {
        return it.windowMs >= LONG_MS;
    }

    boolean isWaiting() {
        return neededMs > 0;
    }

    boolean isWorthTheWait() {
        return neededMs <= GroupSampler.WINDOW_MS_MAX;
    }

    private long intervalMs() {
        return it.now.activity().commitIntervalMs();
    }
}
