package moldau.streams.engine.run;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import moldau.streams.processor.TaskId;

/// Tracks an instance's active tasks, including those that are moving between its threads. Such a move takes two
/// rebalances. In between no thread owns the task, and queries would otherwise treat its partition as empty.
final class OwnTasks {
    /// Threads receive their assignments at different times, so a task counts until every thread has seen it leave.
    private final Map<Integer, Set<TaskId>> byThread = new HashMap<>();

    /// @param active the thread's active tasks
    /// @param coming the instance's incoming tasks; those that did not run here before still belong to another instance
    synchronized void assigned(int thread, Set<TaskId> active, Set<TaskId> coming) {
        Set<TaskId> its = all();
        its.retainAll(coming);
        its.addAll(active);
        byThread.put(thread, its);
    }

    synchronized void ended(int thread) {
        byThread.remove(thread);
    }

    /// Returns the threads' tasks, plus a placeholder for each task of this instance that no thread has.
    List<OpenTask> complete(List<OpenTask> shown) {
        Set<TaskId> passing = all();
        for (OpenTask each : shown) passing.remove(each.id());
        List<OpenTask> complete = new ArrayList<>(shown);
        for (TaskId each : passing) complete.add(OpenTask.waiting(each, Set.of()));
        return complete;
    }

    private synchronized Set<TaskId> all() {
        Set<TaskId> all = new TreeSet<>();
        byThread.values().forEach(all::addAll);
        return all;
    }
}
