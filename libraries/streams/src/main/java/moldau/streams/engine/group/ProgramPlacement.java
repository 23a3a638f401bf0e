package moldau.streams.engine.group;

import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import moldau.client.TopicPartition;
import moldau.streams.errors.TaskAssignmentException;
import moldau.streams.processor.TaskId;
import moldau.streams.processor.assignment.ApplicationState;
import moldau.streams.processor.assignment.AssignmentConfigs;
import moldau.streams.processor.assignment.KafkaStreamsAssignment;
import moldau.streams.processor.assignment.KafkaStreamsAssignment.AssignedTask;
import moldau.streams.processor.assignment.KafkaStreamsState;
import moldau.streams.processor.assignment.ProcessId;
import moldau.streams.processor.assignment.TaskAssignmentUtils;
import moldau.streams.processor.assignment.TaskAssignor;
import moldau.streams.processor.assignment.TaskAssignor.AssignmentError;
import moldau.streams.processor.assignment.TaskInfo;
import moldau.streams.processor.assignment.TaskTopicPartition;

/// Places tasks on instances by calling a custom [TaskAssignor].
final class ProgramPlacement implements ApplicationState {
    private final Map<TaskId, AssignableTask> tasks = new TreeMap<>();
    private final Map<ProcessId, Instance> instances = new TreeMap<>();
    private final Map<UUID, Long> followUps = new HashMap<>();
    private final ProgramAssignor program;
    private final AssignmentError error;

    ProgramPlacement(Collection<AssignableTask> all, Collection<ThreadMember> members, ProgramAssignor program) {
        this.program = program;
        for (AssignableTask each : all) tasks.put(each.id(), each);
        for (ThreadMember each : members) {
            instances.computeIfAbsent(new ProcessId(each.subscription().processId()), id -> new Instance(id.id()))
                    .members.add(each);
        }
        TaskAssignor.TaskAssignment decided = decide();
        error = TaskAssignmentUtils.validateTaskAssignment(this, decided);
        if (error != AssignmentError.NONE) return;
        for (KafkaStreamsAssignment its : decided.assignment()) {
            Instance instance = instances.get(its.processId());
            for (AssignedTask each : its.tasks().values()) {
                (each.type() == AssignedTask.Type.ACTIVE ? instance.active : instance.standby).add(each.id());
            }
            its.followupRebalanceDeadline().ifPresent(at -> followUps.put(instance.processId, at.toEpochMilli()));
        }
    }

    private TaskAssignor.TaskAssignment decide() {
        try {
            return program.assignor().assign(this);
        } catch (TaskAssignmentException notNow) {
            return new TaskAssignor.TaskAssignment(TaskAssignmentUtils.identityAssignment(this).values().stream()
                    .map(each -> each.withFollowupRebalance(Instant.ofEpochMilli(ThreadAssignment.AT_ONCE))).toList());
        }
    }

    AssignmentError error() {
        return error;
    }

    List<Instance> instances() {
        return List.copyOf(instances.values());
    }

    /// Returns the follow-up rebalance deadlines, by process id.
    Map<UUID, Long> followUps() {
        return followUps;
    }

    @Override
    public Map<ProcessId, KafkaStreamsState> kafkaStreamsStates(boolean computeTaskLags) {
        boolean isUnknown = tasks.values().stream().anyMatch(each -> each.endOffsetSum() == AssignableTask.UNKNOWN);
        if (computeTaskLags && isUnknown) {
            throw new TaskAssignmentException("The end offsets of the changelogs could not be fetched");
        }
        Map<ProcessId, KafkaStreamsState> states = new TreeMap<>();
        instances.forEach((id, each) -> states.put(id, new InstanceState(id, each, tasks, computeTaskLags)));
        return states;
    }

    @Override
    public AssignmentConfigs assignmentConfigs() {
        return program.configs();
    }

    @Override
    public Map<TaskId, TaskInfo> allTasks() {
        Map<TaskId, TaskInfo> all = new TreeMap<>();
        tasks.forEach((id, task) -> {
            Set<TopicPartition> changelogs = program.changelogs().apply(id);
            Set<TopicPartition> partitions = new HashSet<>(task.inputs());
            partitions.addAll(changelogs);
            all.put(id, new DescribedTask(id, task.isStateful(), program.stores().apply(id), partitions.stream()
                    .map(each -> new PartitionOfTask(each, task.inputs().contains(each), changelogs.contains(each),
                            Optional.empty())).collect(Collectors.toUnmodifiableSet())));
        });
        return all;
    }

    private record DescribedTask(TaskId id, boolean isStateful, Set<String> stateStoreNames,
            Set<TaskTopicPartition> topicPartitions) implements TaskInfo {}

    private record PartitionOfTask(TopicPartition topicPartition, boolean isSource, boolean isChangelog,
            Optional<Set<String>> rackIds) implements TaskTopicPartition {}
}
