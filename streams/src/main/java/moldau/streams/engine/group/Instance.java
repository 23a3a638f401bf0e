package moldau.streams.engine.group;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import moldau.streams.processor.TaskId;

/// All threads of one process, and what they are to do. Threads of one process share its state.
final class Instance {
    static final long UNKNOWN = Long.MAX_VALUE;

    final UUID processId;
    final List<ThreadMember> workers = new ArrayList<>();
    final Set<TaskId> active = new TreeSet<>();
    final Set<TaskId> standby = new TreeSet<>();

    Instance(UUID processId) {
        this.processId = processId;
    }

    int threads() {
        return workers.size();
    }

    boolean runs(AssignableTask job) {
        for (ThreadMember each : workers) if (each.runs(job)) return true;
        return false;
    }

    /// Records that would have to be applied before the task could run here; [#UNKNOWN] if nobody says
    /// how long its changelogs are.
    long lag(AssignableTask job) {
        if (!job.isStateful() || runs(job)) return 0;
        if (job.endOffsetSum() == AssignableTask.UNKNOWN) return UNKNOWN;
        return Math.max(0, job.endOffsetSum() - applied(job));
    }

    /// Whether there is some of the task's state here.
    boolean hasState(AssignableTask job) {
        return runs(job) || applied(job) > 0;
    }

    private long applied(AssignableTask job) {
        long most = 0;
        for (ThreadMember each : workers) {
            most = Math.max(most, each.claim().offsetSums().getOrDefault(job.id(), 0L));
        }
        return most;
    }

    boolean has(TaskId task) {
        return active.contains(task) || standby.contains(task);
    }

    /// Tags of the process; the same for all its threads.
    Map<String, String> tags() {
        return workers.getFirst().claim().tags();
    }
}
