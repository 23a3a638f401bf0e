package moldau.streams.engine.run;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import moldau.streams.processor.TaskId;

/// The tasks that run on an instance, also while they pass from one of its threads to another. That takes two
/// rebalances, between which no thread has them, and queries would take their partitions for empty.
final class OwnTasks {
    /// Threads hear of an assignment one after the other, so a task counts until all have heard that it is gone.
    private final Map<Integer, Set<TaskId>> byThread = new HashMap<>();

    /// @param active of that thread
    /// @param coming of the whole instance; those that have not run here are still another's
    synchronized void assigned(int thread, Set<TaskId> active, Set<TaskId> coming) {
        Set<TaskId> its = all();
        its.retainAll(coming);
        its.addAll(active);
        byThread.put(thread, its);
    }

    synchronized void ended(int thread) {
        byThread.remove(thread);
    }

    /// What the threads show, and as waiting to be opened those that none of them does.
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
