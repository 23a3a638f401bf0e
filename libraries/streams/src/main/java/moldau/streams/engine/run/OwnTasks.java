package moldau.streams.engine.run;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import moldau.streams.processor.TaskId;

/// Tracks an instance's active tasks, including those that no thread has at the moment. Queries would otherwise treat
/// their partitions as empty. It is thread-safe and does no I/O.
///
/// A thread's assignment does not always say where a task has gone. Nobody is told about the tasks of a thread that has
/// ended, and a streams group tells each thread only of its own. Such a task counts as being here until the description
/// of the group, which [PlacementLookup] fetches, shows otherwise.
final class OwnTasks {
    private static final String RETRY = "Try again.";

    /// Threads receive their assignments at different times, so a task counts until every thread has seen it leave.
    private final Map<Integer, Set<TaskId>> byThread = new HashMap<>();
    /// The tasks that are presumably on their way to one of the threads.
    private final Set<TaskId> expected = new TreeSet<>();
    /// The threads that were started with the instance, and have had no assignment yet.
    private final Set<Integer> unassigned = new HashSet<>();
    /// False while the instance may have tasks whose ids it does not know.
    private boolean isComplete;
    /// Whether there was a change that only the description of the group can explain.
    private boolean isInDoubt;
    private long version;
    private String advice = RETRY;

    /// The tasks of an instance at one moment.
    ///
    /// @param tasks the threads' tasks, and a placeholder for each active task that no thread has
    /// @param isComplete false while the instance starts, and does not know all its tasks yet
    /// @param advice what to tell a query that fails for a placeholder, or because the list is not complete
    record Listing(List<OpenTask> tasks, boolean isComplete, String advice) {}

    /// @param threads the number of threads that the instance starts with
    OwnTasks(int threads) {
        IntStream.rangeClosed(1, threads).forEach(unassigned::add);
    }

    /// Notes an assignment from the leader of a classic group.
    ///
    /// @param active the thread's active tasks
    /// @param coming the instance's incoming tasks; those that did not run here before still belong to another instance
    synchronized void assigned(int thread, Set<TaskId> active, Set<TaskId> coming) {
        Set<TaskId> its = ofThreads();
        its.retainAll(coming);
        its.addAll(active);
        take(thread, its);
        isComplete |= unassigned.isEmpty() && !isInDoubt;
    }

    /// Notes an assignment from the broker of a streams group.
    synchronized void assignedByBroker(int thread, Set<TaskId> active) {
        if (expected.isEmpty() && ofThreads().isEmpty()) isComplete = false;
        expected.addAll(byThread.getOrDefault(thread, Set.of()));
        take(thread, new TreeSet<>(active));
        isInDoubt = true;
    }

    private void take(int thread, Set<TaskId> tasks) {
        byThread.put(thread, tasks);
        expected.removeAll(tasks);
        unassigned.remove(thread);
        version++;
    }

    /// Notes tasks that this instance's metadata now shows as its own, perhaps before their threads have heard of them.
    synchronized void announced(Set<TaskId> tasks) {
        Set<TaskId> news = new TreeSet<>(tasks);
        news.removeAll(ofThreads());
        if (expected.addAll(news)) version++;
    }

    synchronized void ended(int thread) {
        expected.addAll(byThread.getOrDefault(thread, Set.of()));
        byThread.remove(thread);
        // The group may have given it tasks that it never heard of.
        isInDoubt = true;
        version++;
    }

    /// Whether the description of the group could change what queries see.
    synchronized boolean needsDescription() {
        return isInDoubt || !expected.isEmpty();
    }

    /// Returns a number that grows with each change, and so tells whether a description is older than the change.
    synchronized long version() {
        return version;
    }

    /// Notes which tasks the settled group gives to this instance.
    ///
    /// @param askedAt the [#version] before the group was asked
    synchronized void described(long askedAt, Set<TaskId> here) {
        advice = RETRY;
        if (askedAt != version) return;
        expected.clear();
        expected.addAll(here);
        expected.removeAll(ofThreads());
        isInDoubt = false;
        isComplete = true;
    }

    synchronized void cannotBeDescribed(String why) {
        advice = why;
    }

    /// @param shown the threads' tasks, which must have been read before this call
    synchronized Listing list(List<OpenTask> shown) {
        Set<TaskId> passing = ofThreads();
        passing.addAll(expected);
        // Most queries skip a standby task, so it cannot stand for the active one.
        for (OpenTask each : shown) if (!each.isStandby()) passing.remove(each.id());
        List<OpenTask> all = new ArrayList<>(shown);
        for (TaskId each : passing) all.add(OpenTask.waiting(each, Set.of()));
        return new Listing(all, isComplete, advice);
    }

    private Set<TaskId> ofThreads() {
        Set<TaskId> all = new TreeSet<>();
        byThread.values().forEach(all::addAll);
        return all;
    }
}
