package moldau.state.streams;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// A member's current assignment, as it is reconciled with its target. The member first revokes tasks in its old epoch.
/// It then moves to the target's epoch, and gets each new task as soon as that is released.
///
/// @param assigned the tasks that it was last sent
/// @param revoking the tasks that it must revoke, and may still own
/// @param since the assignment epoch of each active task, assigned or revoking
public record CurrentTasks(int epoch, int previousEpoch, Phase phase, TaskRoles assigned, TaskRoles revoking,
        Map<GroupTask, Integer> since) {
    /// The epochs by which a member joins, leaves, and leaves as a static one that will be back.
    public static final int JOINS = 0;
    public static final int LEAVES = -1;
    public static final int IS_AWAY = -2;

    public static final CurrentTasks NEW =
            new CurrentTasks(JOINS, -1, Phase.STABLE, TaskRoles.NONE, TaskRoles.NONE, Map.of());

    public enum Phase {
        STABLE(1),
        /// It has tasks to give up.
        UNREVOKED(2),
        /// It waits for tasks that others have to give up.
        UNRELEASED(3),
        /// A state written by a later version. The member is fenced and must rejoin.
        UNKNOWN(127);

        /// The value in the member's current assignment record.
        public final byte code;

        Phase(int code) {
            this.code = (byte) code;
        }

        public static Phase of(byte code) {
            for (Phase each : values()) {
                if (each.code == code) return each;
            }
            return UNKNOWN;
        }
    }

    /// What the other members have, revoking included.
    ///
    /// @param active the tasks that any of them runs
    /// @param inProcess all tasks of those that share this member's process, and with it the state directory
    public record Others(Set<GroupTask> active, Set<GroupTask> inProcess) {}

    public boolean hasReached(int targetEpoch) {
        return phase == Phase.STABLE && epoch == targetEpoch;
    }

    /// Returns the state of a static member that has left temporarily, and keeps its assignment.
    public CurrentTasks away() {
        var longAgo = new HashMap<GroupTask, Integer>();
        for (GroupTask each : assigned.active()) longAgo.put(each, JOINS);
        return new CurrentTasks(IS_AWAY, previousEpoch, Phase.STABLE, assigned, TaskRoles.NONE, longAgo);
    }

    /// Returns the state of the member that replaces an absent static member.
    public CurrentTasks inherited() {
        return new CurrentTasks(JOINS, JOINS, Phase.STABLE, assigned, TaskRoles.NONE, since);
    }

    /// Performs one reconciliation step towards the target.
    ///
    /// A task that only changes its role stays with the member, so that its stores stay open. A standby is kept until
    /// it can become active, and an active task becomes a standby at once.
    ///
    /// @param owned the tasks that the member reports; null if it sent none
    public CurrentTasks towards(TaskRoles target, int targetEpoch, TaskRoles owned, Others others) {
        if (phase == Phase.UNREVOKED && (owned == null || owned.containsAny(revoking))) return this;
        Set<GroupTask> held = assigned.all();
        Predicate<GroupTask> mayCopy = task -> held.contains(task) || !others.inProcess().contains(task);
        Predicate<GroupTask> mayRun = task -> assigned.active().contains(task)
                || mayCopy.test(task) && !others.active().contains(task);
        Set<GroupTask> wanted = target.all();
        var going = new TaskRoles(only(assigned.active(), task -> !target.active().contains(task)),
                only(assigned.standby(), task -> !wanted.contains(task)),
                only(assigned.warmup(), task -> !wanted.contains(task)));
        boolean revokes = !going.isEmpty() && (owned == null || owned.containsAny(going));

        Set<GroupTask> active = only(target.active(), revokes ? assigned.active()::contains : mayRun);
        var standby = new HashSet<>(only(target.standby(), revokes ? held::contains : mayCopy));
        standby.addAll(only(target.active(), task -> held.contains(task) && !active.contains(task)));
        var next = new TaskRoles(active, standby, only(target.warmup(), revokes ? held::contains : mayCopy));
        // A replacement for a static member still has epoch 0, which would mean a rejoin, so it gets at least 1.
        if (revokes) return new CurrentTasks(Math.max(epoch, 1), previousEpoch, Phase.UNREVOKED, next, going, since);

        var got = new HashMap<GroupTask, Integer>();
        for (GroupTask each : active) got.put(each, assigned.active().contains(each) ? since.get(each) : targetEpoch);
        return new CurrentTasks(targetEpoch, epoch == targetEpoch ? previousEpoch : epoch,
                next.equals(target) ? Phase.STABLE : Phase.UNRELEASED, next, TaskRoles.NONE, got);
    }

    private static Set<GroupTask> only(Set<GroupTask> tasks, Predicate<GroupTask> which) {
        return tasks.stream().filter(which).collect(Collectors.toSet());
    }
}
