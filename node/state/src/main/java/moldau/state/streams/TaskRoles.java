package moldau.state.streams;

import java.util.Collections;
import java.util.HashSet;
import java.util.Set;

/// The tasks of one member, by role.
///
/// @param active the tasks whose records it processes
/// @param standby the tasks whose stores it replicates, in case their owner fails
/// @param warmup the tasks that it restores to take them over; we never assign any, but an existing log may have them
public record TaskRoles(Set<GroupTask> active, Set<GroupTask> standby, Set<GroupTask> warmup) {
    public static final TaskRoles NONE = new TaskRoles(Set.of(), Set.of(), Set.of());

    public boolean isEmpty() {
        return active.isEmpty() && standby.isEmpty() && warmup.isEmpty();
    }

    public Set<GroupTask> all() {
        var all = new HashSet<>(active);
        all.addAll(standby);
        all.addAll(warmup);
        return all;
    }

    /// Whether it has each task of `other`, in the same role.
    public boolean containsAll(TaskRoles other) {
        return active.containsAll(other.active) && standby.containsAll(other.standby)
                && warmup.containsAll(other.warmup);
    }

    /// Whether it has some task of `other`, in the same role.
    boolean containsAny(TaskRoles other) {
        return !Collections.disjoint(active, other.active) || !Collections.disjoint(standby, other.standby)
                || !Collections.disjoint(warmup, other.warmup);
    }
}
