package moldau.streams.engine.run;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import moldau.streams.processor.TaskId;

/// Which tasks an instance wants back after a restart: those that it ran, or was about to get, when it ended.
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

    /// Those of the process before, until the group has given it all that it is going to.
    synchronized Set<TaskId> had() {
        return had;
    }

    /// @param active of that thread
    /// @param coming of the whole instance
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
