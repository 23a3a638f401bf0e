package moldau.streams.processor.assignment.assignors;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.ToIntFunction;
import moldau.streams.processor.TaskId;
import moldau.streams.processor.assignment.ApplicationState;
import moldau.streams.processor.assignment.KafkaStreamsAssignment;
import moldau.streams.processor.assignment.KafkaStreamsAssignment.AssignedTask;
import moldau.streams.processor.assignment.KafkaStreamsState;
import moldau.streams.processor.assignment.ProcessId;
import moldau.streams.processor.assignment.TaskAssignmentUtils;
import moldau.streams.processor.assignment.TaskAssignor;

/// Balances tasks at once, and moves as few as possible. Unlike the default assignor, it does not warm up state, so a
/// task that moves is restored before it runs again.
public class StickyTaskAssignor implements TaskAssignor {
    public static final int DEFAULT_STICKY_TRAFFIC_COST = 1;
    public static final int DEFAULT_STICKY_NON_OVERLAP_COST = 10;

    private final boolean mustPreserveActiveTaskAssignment;

    public StickyTaskAssignor() {
        this(false);
    }

    /// Creates the assignor.
    ///
    /// @param mustPreserveActiveTaskAssignment true to leave active tasks where they are, even if that is unbalanced
    public StickyTaskAssignor(boolean mustPreserveActiveTaskAssignment) {
        this.mustPreserveActiveTaskAssignment = mustPreserveActiveTaskAssignment;
    }

    @Override
    public TaskAssignment assign(ApplicationState applicationState) {
        Collection<KafkaStreamsState> instances = new TreeMap<>(applicationState.kafkaStreamsStates(false)).values();
        Map<ProcessId, KafkaStreamsAssignment> all = new TreeMap<>();
        for (KafkaStreamsState each : instances) {
            all.put(each.processId(), KafkaStreamsAssignment.of(each.processId(), Set.of()));
        }
        int threads = instances.stream().mapToInt(KafkaStreamsState::numProcessingThreads).sum();
        int perThread = applicationState.allTasks().size() / threads;
        ToIntFunction<KafkaStreamsState> count = each -> all.get(each.processId()).tasks().size();
        BiPredicate<KafkaStreamsState, Integer> hasRoom =
                (each, more) -> count.applyAsInt(each) < (perThread + more) * each.numProcessingThreads();
        Set<TaskId> left = new TreeSet<>(applicationState.allTasks().keySet());
        give(left, instances, all, (each, task) -> each.previousActiveTasks().contains(task)
                && (mustPreserveActiveTaskAssignment || hasRoom.test(each, 0)));
        give(left, instances, all, (each, task) -> each.previousStandbyTasks().contains(task) && hasRoom.test(each, 0));
        give(left, instances, all, (each, _) -> hasRoom.test(each, 0));
        // Fewer tasks than threads remain, so each thread may now exceed its quota by one.
        give(left, instances, all, (each, task) -> each.previousActiveTasks().contains(task) && hasRoom.test(each, 1));
        give(left, instances, all, (_, _) -> true);
        TaskAssignmentUtils.defaultStandbyTaskAssignment(applicationState, all);
        return new TaskAssignment(all.values());
    }

    /// Assigns each remaining task to the eligible instance with the fewest tasks per thread, if there is one.
    private static void give(Set<TaskId> left, Collection<KafkaStreamsState> instances,
            Map<ProcessId, KafkaStreamsAssignment> all, BiPredicate<KafkaStreamsState, TaskId> mayHave) {
        for (TaskId task : List.copyOf(left)) {
            instances.stream().filter(each -> mayHave.test(each, task))
                    .min(Comparator.comparingDouble(
                            each -> (double) all.get(each.processId()).tasks().size() / each.numProcessingThreads()))
                    .ifPresent(chosen -> {
                        all.get(chosen.processId()).assignTask(new AssignedTask(task, AssignedTask.Type.ACTIVE));
                        left.remove(task);
                    });
        }
    }
}
