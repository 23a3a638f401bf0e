package moldau.streams.processor.assignment;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import moldau.streams.processor.TaskId;
import moldau.streams.processor.assignment.KafkaStreamsAssignment.AssignedTask;
import moldau.streams.processor.assignment.TaskAssignor.AssignmentError;
import moldau.streams.processor.assignment.TaskAssignor.TaskAssignment;

/// Building blocks for task assignors.
public final class TaskAssignmentUtils {
    private TaskAssignmentUtils() {}

    public static AssignmentError validateTaskAssignment(
            ApplicationState applicationState, TaskAssignment taskAssignment) {
        Map<TaskId, TaskInfo> tasks = applicationState.allTasks();
        Set<TaskId> running = new HashSet<>();
        Set<ProcessId> assigned = new HashSet<>();
        boolean hasUnknownTask = false;
        for (KafkaStreamsAssignment instance : taskAssignment.assignment()) {
            assigned.add(instance.processId());
            for (AssignedTask each : instance.tasks().values()) {
                hasUnknownTask |= !tasks.containsKey(each.id());
                if (each.type() == AssignedTask.Type.ACTIVE) {
                    if (!running.add(each.id())) return AssignmentError.ACTIVE_TASK_ASSIGNED_MULTIPLE_TIMES;
                } else if (tasks.containsKey(each.id()) && !tasks.get(each.id()).isStateful()) {
                    return AssignmentError.INVALID_STANDBY_TASK;
                }
            }
        }
        Set<ProcessId> instances = applicationState.kafkaStreamsStates(false).keySet();
        if (!assigned.containsAll(instances)) return AssignmentError.MISSING_PROCESS_ID;
        if (!instances.containsAll(assigned)) return AssignmentError.UNKNOWN_PROCESS_ID;
        return hasUnknownTask ? AssignmentError.UNKNOWN_TASK_ID : AssignmentError.NONE;
    }

    /// Assigns each instance the tasks that it already has.
    public static Map<ProcessId, KafkaStreamsAssignment> identityAssignment(ApplicationState applicationState) {
        Map<ProcessId, KafkaStreamsAssignment> all = new TreeMap<>();
        applicationState.kafkaStreamsStates(false).forEach((id, instance) -> {
            KafkaStreamsAssignment its = KafkaStreamsAssignment.of(id, Set.of());
            for (TaskId each : instance.previousStandbyTasks()) {
                its.assignTask(new AssignedTask(each, AssignedTask.Type.STANDBY));
            }
            for (TaskId each : instance.previousActiveTasks()) {
                its.assignTask(new AssignedTask(each, AssignedTask.Type.ACTIVE));
            }
            all.put(id, its);
        });
        return all;
    }

    /// Adds `num.standby.replicas` standby tasks for each stateful task. It spreads them by
    /// `rack.aware.assignment.tags` first, and then prefers the instances with the fewest tasks per thread.
    public static void defaultStandbyTaskAssignment(
            ApplicationState applicationState, Map<ProcessId, KafkaStreamsAssignment> kafkaStreamsAssignments) {
        AssignmentConfigs configs = applicationState.assignmentConfigs();
        Collection<KafkaStreamsState> instances = new TreeMap<>(applicationState.kafkaStreamsStates(false)).values();
        Function<KafkaStreamsState, KafkaStreamsAssignment> assignment = instance -> kafkaStreamsAssignments
                .computeIfAbsent(instance.processId(), id -> KafkaStreamsAssignment.of(id, Set.of()));
        for (TaskInfo task : new TreeMap<>(applicationState.allTasks()).values()) {
            for (int copy = 0; task.isStateful() && copy < configs.numStandbyReplicas(); copy++) {
                List<KafkaStreamsState> holders = instances.stream()
                        .filter(each -> assignment.apply(each).tasks().containsKey(task.id())).toList();
                instances.stream().filter(each -> !holders.contains(each))
                        .min(Comparator.<KafkaStreamsState>comparingLong(each -> sharedTags(configs, each, holders))
                                .thenComparingDouble(each ->
                                        (double) assignment.apply(each).tasks().size() / each.numProcessingThreads()))
                        .map(assignment)
                        .ifPresent(its -> its.assignTask(new AssignedTask(task.id(), AssignedTask.Type.STANDBY)));
            }
        }
    }

    private static long sharedTags(
            AssignmentConfigs configs, KafkaStreamsState candidate, List<KafkaStreamsState> holders) {
        return configs.rackAwareAssignmentTags().stream().filter(tag -> holders.stream().anyMatch(
                each -> Objects.equals(each.clientTags().get(tag), candidate.clientTags().get(tag)))).count();
    }
}
