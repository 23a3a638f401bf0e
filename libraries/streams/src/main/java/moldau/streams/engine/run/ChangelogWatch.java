package moldau.streams.engine.run;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.streams.engine.run.LeaderEpochs.Mark;
import moldau.streams.engine.task.StreamTask.ChangelogState;
import moldau.wire.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Periodically confirms the [ChangelogEpochs] of a thread's running tasks, because a producer does not learn the
/// leader epoch of its writes.
///
/// It reports a changelog whose new leader's log ends before the store's last offset, for [ChangelogRepairs].
/// [ChangelogWrites] detects a truncated log that the task has already filled again.
final class ChangelogWatch {
    private static final Logger LOG = LoggerFactory.getLogger(ChangelogWatch.class);
    private static final long EVERY_MS = 3_000;
    private static final long LAST_CHECK_MS = 1_000;

    private final Application application;
    private final Consumer<TopicPartition> truncated;
    /// The truncated changelogs that have already been reported.
    private final Set<TopicPartition> reported = new HashSet<>();
    /// The check that is under way; null if there is none.
    private CompletableFuture<List<Finding>> check;
    private long dueMs;
    private long begunWallMs;
    /// A lasting failure would otherwise be logged with every check.
    private volatile boolean hasWarned;

    private record Watched(HeldTask held, ChangelogState log, int epoch) {}

    /// @param mark the store's offset, with the current leader's epoch
    private record Finding(Watched of, Mark mark, boolean hasLostRecords) {}

    /// @param truncated is told of a changelog that has lost records of a running task
    ChangelogWatch(Application application, Consumer<TopicPartition> truncated) {
        this.truncated = truncated;
        this.application = application;
    }

    /// Starts a background check when the interval has passed, and applies the result of a finished check. Never
    /// blocks.
    void tick(Collection<HeldTask> tasks) {
        long nowMs = application.world().clock().nowMs();
        if (nowMs >= dueMs) age(tasks);
        if (check == null && nowMs >= dueMs) begin(tasks);
        if (check == null || !check.isDone()) return;
        dueMs = nowMs + EVERY_MS;
        finish(tasks);
    }

    /// Confirms the final changelog offsets of tasks that are about to stop, so that a later truncation of their last
    /// records is detected too.
    void beforeStop(Collection<HeldTask> tasks) {
        age(tasks);
        begin(tasks);
        check.completeOnTimeout(List.of(), LAST_CHECK_MS, TimeUnit.MILLISECONDS);
        finish(tasks);
    }

    private void age(Collection<HeldTask> tasks) {
        for (HeldTask each : tasks) if (each.isRunning()) each.age.runs(application.world().clock().wallMs());
    }

    private void begin(Collection<HeldTask> tasks) {
        begunWallMs = application.world().clock().wallMs();
        List<Watched> watched = new ArrayList<>();
        for (HeldTask held : tasks) {
            if (!held.isRunning() || held.task.failure() != null) continue;
            List<ChangelogState> filled = StateChecks.filled(held);
            // Empty stores have no keys that could be outdated.
            if (filled.isEmpty()) held.age.owned(begunWallMs);
            for (ChangelogState log : filled) {
                watched.add(new Watched(held, log, held.epochs.upTo(log.changelog(), log.lastOffset()).epoch()));
            }
        }
        var result = new CompletableFuture<List<Finding>>();
        check = result;
        if (watched.isEmpty()) result.complete(List.of());
        else application.helpers().start("changelogs-" + application.id(), () -> result.complete(checkLogs(watched)));
    }

    private List<Finding> checkLogs(List<Watched> watched) {
        var leaders = new LeaderEpochs(application.admin());
        List<Finding> found = new ArrayList<>();
        try {
            var current = leaders.available(watched.stream().map(each -> each.log.changelog()).toList());
            for (Watched each : watched) {
                int epoch = current.getOrDefault(each.log.changelog(), LeaderEpochs.UNKNOWN);
                if (epoch == LeaderEpochs.UNKNOWN || epoch < each.epoch) continue;
                var mark = new Mark(each.log.lastOffset(), epoch);
                // A source topic that serves as a changelog is not checked, because the consumer handles its
                // truncation.
                found.add(new Finding(each, mark,
                        epoch > each.epoch && !each.log.isSource() && leaders.hasLost(each.log.changelog(), mark)));
            }
        } catch (RuntimeException failure) {
            // An outage is reported by the consumer and the producer, and the next check makes up for this one.
            boolean isOutage = failure instanceof Unreachable
                    || failure instanceof Refused refused && Errors.retriable(refused.code());
            String message = "The changelogs of {} could not be checked for truncation";
            if (isOutage || hasWarned) LOG.debug(message, application.id(), failure);
            else LOG.warn(message, application.id(), failure);
            hasWarned |= !isOutage;
        }
        return found;
    }

    private void finish(Collection<HeldTask> tasks) {
        List<Finding> found = check.join();
        check = null;
        for (Finding each : found) {
            HeldTask held = each.of.held;
            TopicPartition changelog = each.of.log.changelog();
            if (!tasks.contains(held) || !held.isRunning()) continue;
            held.age.inContact(begunWallMs, application.world().clock().wallMs());
            if (!each.hasLostRecords) {
                reported.remove(changelog);
                held.epochs.confirm(changelog, each.mark);
            } else if (reported.add(changelog)) {
                truncated.accept(changelog);
            }
        }
    }
}
