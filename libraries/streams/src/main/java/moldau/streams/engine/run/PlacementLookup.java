package moldau.streams.engine.run;

import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import moldau.base.fault.Malformed;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminGroups;
import moldau.client.engine.admin.Participants;
import moldau.streams.engine.group.GroupInstances;
import moldau.streams.processor.TaskId;
import moldau.wire.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Asks the group's coordinator which tasks belong to this instance, while [OwnTasks] cannot tell. The stream threads
/// drive it. It asks on another thread, so that running tasks never wait for it.
final class PlacementLookup {
    private static final Logger LOG = LoggerFactory.getLogger(PlacementLookup.class);
    private static final long PAUSE_MS_MIN = 100;
    private static final long PAUSE_MS_MAX = 3_200;
    /// A coordinator that is silent must not keep a thread from processing for long.
    private static final long FIRST_ANSWER_MS = 5_000;

    private final Application application;
    private final OwnTasks own;
    private boolean isAsking;
    /// The version of [OwnTasks] for which the last lookup that has ended was made.
    private long triedVersion = -1;
    private long pauseMs;
    private long againAtMs;
    private boolean hasWarned;

    PlacementLookup(Application application, OwnTasks own) {
        this.application = application;
        this.own = own;
    }

    /// Begins a lookup if one is due.
    ///
    /// @return false until the first lookup after a change has ended
    boolean advance(boolean isStreamsGroup) {
        if (!own.needsDescription() || !hasStores()) return true;
        synchronized (this) {
            long version = own.version();
            boolean isTried = triedVersion == version;
            if (!isAsking && (!isTried || nowMs() >= againAtMs)) {
                application.helpers().start("placement-" + application.id(), () -> lookUp(version, isStreamsGroup));
                isAsking = true;
            }
            return isTried;
        }
    }

    /// Waits briefly for the first lookup after a change. Applications query as soon as the instance is `RUNNING`.
    synchronized void awaitFirstAnswer(boolean isStreamsGroup) {
        long untilMs = nowMs() + FIRST_ANSWER_MS;
        try {
            while (!advance(isStreamsGroup) && nowMs() < untilMs) wait(Math.max(1, untilMs - nowMs()));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean hasStores() {
        return application.lastPlan().subTopologies().stream().anyMatch(each -> !each.stores().isEmpty());
    }

    private long nowMs() {
        return application.world().clock().nowMs();
    }

    private void lookUp(long version, boolean isStreamsGroup) {
        try {
            AdminGroups groups = application.admin().groups();
            (isStreamsGroup ? inStreamsGroup(groups) : inClassicGroup(groups))
                    .ifPresent(here -> own.described(version, here));
        } catch (Refused | Unreachable | Malformed failure) {
            failed(failure);
        } finally {
            synchronized (this) {
                isAsking = false;
                pauseMs = triedVersion == version ? Math.min(2 * pauseMs, PAUSE_MS_MAX) : PAUSE_MS_MIN;
                triedVersion = version;
                againAtMs = nowMs() + pauseMs;
                notifyAll();
            }
        }
    }

    /// @return empty while the group rebalances
    private Optional<Set<TaskId>> inClassicGroup(AdminGroups groups) {
        Participants members = groups.participants(application.id());
        if (!members.state().equals("Stable")) return Optional.empty();
        UUID self = application.directory().processId();
        Set<TaskId> here = new TreeSet<>();
        for (GroupInstances.Process each : GroupInstances.of(members.all()).processes()) {
            if (each.id().equals(self)) here.addAll(each.active().keySet());
        }
        return Optional.of(here);
    }

    /// @return empty while the target assignment is older than the last change of members
    private Optional<Set<TaskId>> inStreamsGroup(AdminGroups groups) {
        var group = groups.running(application.id()).group();
        if (group.assignmentEpoch() < group.groupEpoch()) return Optional.empty();
        return Optional.of(GroupInstances.targetOf(group, application.directory().processId()));
    }

    /// Partitions whose place is in doubt stay unreadable. The lookups go on, so that a new ACL takes effect.
    private void failed(RuntimeException why) {
        boolean lasts = why instanceof Malformed || why instanceof Refused refused
                && (refused.code() == Errors.GROUP_AUTHORIZATION_FAILED
                        || refused.code() == Errors.TOPIC_AUTHORIZATION_FAILED);
        if (!lasts) {
            LOG.debug("The tasks of {} are not known just now: {}", application.id(), why.getMessage());
            return;
        }
        String obstacle = "Group " + application.id() + " cannot be described, so queries fail for partitions that may"
                + " be moving between threads. The application needs Describe on the group and its topics, and members"
                + " that it understands. The cause: " + why.getMessage();
        if (!hasWarned) LOG.warn(obstacle);
        hasWarned = true;
        own.cannotBeDescribed(obstacle);
    }
}
