package moldau.streams.engine.run;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import moldau.streams.engine.task.StreamTask.ChangelogState;
import moldau.streams.errors.TaskCorruptedException;
import moldau.streams.processor.TaskId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Follows the leaders of the changelogs that a thread's running tasks write, because a producer is not told their
/// epochs. If a new leader's log ends before a store, the store is rebuilt. Otherwise the store's [ChangelogEpochs]
/// move on to that leader. [ChangelogWrites] detects a truncated log that the task has already filled again.
final class ChangelogWatch {
    private static final Logger LOG = LoggerFactory.getLogger(ChangelogWatch.class);
    private static final long EVERY_MS = 3_000;
    private static final long LAST_CHECK_MS = 1_000;

    private final Application application;
    /// The check that is under way; null if there is none.
    private CompletableFuture<List<NewLeader>> check;
    private long dueMs;

    private record Watched(HeldTask held, ChangelogState log, int epoch) {}

    private record NewLeader(Watched of, int epoch, boolean hasLostRecords) {}

    ChangelogWatch(Application application) {
        this.application = application;
    }

    /// Checks now and then, and never waits for the cluster.
    ///
    /// @throws TaskCorruptedException for tasks whose changelogs were truncated
    void tick(Collection<HeldTask> tasks) {
        long nowMs = application.world().clock().nowMs();
        if (check == null && nowMs >= dueMs) begin(tasks);
        if (check == null || !check.isDone()) return;
        dueMs = nowMs + EVERY_MS;
        Set<TaskId> truncated = finish(tasks);
        if (!truncated.isEmpty()) throw new TaskCorruptedException(truncated);
    }

    /// Checks tasks that are about to stop. What they wrote under a leader that is not yet noted would look like lost
    /// records when their stores are used again. A truncated store keeps its old epoch, and is rebuilt then.
    void beforeStop(Collection<HeldTask> tasks) {
        begin(tasks);
        check.completeOnTimeout(List.of(), LAST_CHECK_MS, TimeUnit.MILLISECONDS);
        finish(tasks);
    }

    private void begin(Collection<HeldTask> tasks) {
        List<Watched> watched = new ArrayList<>();
        for (HeldTask held : tasks) {
            if (!held.isRunning() || held.task.failure() != null) continue;
            for (ChangelogState log : StateChecks.filled(held)) {
                watched.add(new Watched(held, log, held.epochs.of(log.changelog())));
            }
        }
        var result = new CompletableFuture<List<NewLeader>>();
        check = result;
        if (watched.isEmpty()) result.complete(List.of());
        else application.helpers().start("changelogs-" + application.id(), () -> result.complete(ask(watched)));
    }

    private List<NewLeader> ask(List<Watched> watched) {
        var leaders = new LeaderEpochs(application.admin());
        List<NewLeader> found = new ArrayList<>();
        try {
            var current = leaders.available(watched.stream().map(each -> each.log.changelog()).toList());
            for (Watched each : watched) {
                int epoch = current.getOrDefault(each.log.changelog(), LeaderEpochs.UNKNOWN);
                if (epoch <= each.epoch) continue;
                // The consumer deals with the truncation of an input.
                found.add(new NewLeader(each, epoch, !each.log.isSource()
                        && leaders.hasLost(each.log.changelog(), new LeaderEpochs.Mark(each.log.lastOffset(), epoch))));
            }
        } catch (RuntimeException failure) {
            LOG.debug("The changelogs of {} could not be checked", application.id(), failure);
        }
        return found;
    }

    /// @return the tasks whose changelogs were truncated
    private Set<TaskId> finish(Collection<HeldTask> tasks) {
        List<NewLeader> found = check.join();
        check = null;
        Set<TaskId> truncated = new TreeSet<>();
        for (NewLeader each : found) {
            HeldTask held = each.of.held;
            if (!tasks.contains(held) || !held.isRunning()) continue;
            if (each.hasLostRecords) {
                LOG.warn("The new leader of {} lacks records that task {} wrote", each.of.log.changelog(), held.id);
                truncated.add(held.id);
            } else {
                held.epochs.note(Map.of(each.of.log.changelog(), each.epoch));
            }
        }
        return truncated;
    }
}
