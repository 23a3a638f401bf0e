package moldau.streams.engine.group;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import moldau.streams.processor.TaskId;

/// All threads of one process, and what they are to do. Threads of one process share its state.
final class Instance {
    static final long UNKNOWN = Long.MAX_VALUE;

    final UUID processId;
    final List<ThreadMember> members = new ArrayList<>();
    final Set<TaskId> active = new TreeSet<>();
    final Set<TaskId> standby = new TreeSet<>();
    /// Tasks that it is to run later.
    final Set<TaskId> coming = new TreeSet<>();
    Directions.Leave leave = Directions.Leave.UNHEARD;

    Instance(UUID processId) {
        this.processId = processId;
    }

    int threads() {
        return members.size();
    }

    boolean runs(AssignableTask task) {
        for (ThreadMember each : members) if (each.runs(task)) return true;
        return false;
    }

    /// Records that would have to be applied before the task could run here; [#UNKNOWN] if nobody says
    /// how long its changelogs are.
    long lag(AssignableTask task) {
        if (!task.isStateful() || processes(task)) return 0;
        if (task.endOffsetSum() == AssignableTask.UNKNOWN) return runs(task) ? 0 : UNKNOWN;
        return Math.max(0, task.endOffsetSum() - applied(task));
    }

    boolean processes(AssignableTask task) {
        for (ThreadMember each : members) if (each.processes(task)) return true;
        return false;
    }

    boolean isReadyFor(AssignableTask task) {
        return members.stream().anyMatch(each -> each.isReadyFor(task));
    }

    /// Whether the last assignment moves the task to this instance.
    boolean expects(AssignableTask task) {
        return members.stream().anyMatch(each -> each.announcement().coming().contains(task.id()));
    }

    boolean is(Announcement.Mood mood) {
        return members.stream().anyMatch(each -> each.announcement().mood() == mood);
    }

    /// Whether it ran the task before it was started anew, still has its state, and does not have it back yet.
    boolean claims(AssignableTask task) {
        return members.stream().anyMatch(each -> each.announcement().had().contains(task.id()))
                && !runs(task) && hasState(task);
    }

    /// Whether there is some of the task's state here.
    boolean hasState(AssignableTask task) {
        return runs(task) || applied(task) > 0;
    }

    private long applied(AssignableTask task) {
        long most = 0;
        for (ThreadMember each : members) {
            most = Math.max(most, each.subscription().offsetSums().getOrDefault(task.id(), 0L));
        }
        return most;
    }

    /// The same for all its threads.
    StoreNames stores() {
        return members.getFirst().announcement().stores();
    }

    boolean has(TaskId task) {
        return active.contains(task) || standby.contains(task);
    }

    /// Tags that the program has given to the process; the same for all its threads.
    Map<String, String> tags() {
        Map<String, String> tags = new TreeMap<>(members.getFirst().subscription().tags());
        tags.keySet().removeIf(each -> each.startsWith(Announcement.PREFIX));
        return tags;
    }
}
