package moldau.state.streams;

import java.util.Collections;
import java.util.HashSet;
import java.util.Set;

/// The tasks of one member, by what it does with them.
///
/// @param active it processes their records
/// @param standby it keeps their stores up, in case their owner fails
/// @param warmup it fills their stores to take them over; nobody is given such, but a log may have them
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
