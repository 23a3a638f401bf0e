package moldau.streams.engine.run;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import moldau.streams.processor.TaskId;

/// Saves the tasks that an instance runs or is about to receive, so that it can claim them back after a restart.
final class TaskClaims {
    private final StateDirectory directory;
    private final Map<Integer, Set<TaskId>> byThread = new HashMap<>();
    private Set<TaskId> had;
    private Set<TaskId> noted;

    TaskClaims(StateDirectory directory) {
        this.directory = directory;
        this.had = directory.formerTasks();
        this.noted = had;
    }

    /// Returns the previous process's tasks. The set is cleared once an assignment has no more incoming tasks.
    synchronized Set<TaskId> had() {
        return had;
    }

    /// @param active the thread's active tasks
    /// @param coming the tasks that are moving to this instance
    synchronized void assigned(int thread, Set<TaskId> active, Set<TaskId> coming) {
        if (coming.isEmpty()) had = Set.of();
        byThread.put(thread, Set.copyOf(active));
        Set<TaskId> all = new TreeSet<>(coming);
        byThread.values().forEach(all::addAll);
        if (!all.equals(noted)) directory.noteTasks(all);
        noted = all;
    }

    synchronized void ended(int thread) {
        byThread.remove(thread);
    }
}
