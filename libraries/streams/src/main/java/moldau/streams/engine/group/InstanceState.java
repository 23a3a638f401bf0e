package moldau.streams.engine.group;

import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import moldau.streams.processor.TaskId;
import moldau.streams.processor.assignment.KafkaStreamsState;
import moldau.streams.processor.assignment.ProcessId;
import moldau.streams.state.HostInfo;

/// The state of an instance as it is presented to a custom `TaskAssignor`.
record InstanceState(ProcessId processId, Instance instance, Map<TaskId, AssignableTask> tasks, boolean hasLags)
        implements KafkaStreamsState {
    @Override
    public int numProcessingThreads() {
        return instance.threads();
    }

    @Override
    public SortedSet<String> consumerClientIds() {
        return instance.members.stream().map(ThreadMember::memberId).collect(Collectors.toCollection(TreeSet::new));
    }

    private SortedSet<TaskId> those(Predicate<AssignableTask> wanted) {
        return tasks.values().stream().filter(wanted).map(AssignableTask::id)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Override
    public SortedSet<TaskId> previousActiveTasks() {
        return those(instance::runs);
    }

    @Override
    public SortedSet<TaskId> previousStandbyTasks() {
        return those(each -> each.isStateful() && !instance.runs(each) && instance.hasState(each));
    }

    @Override
    public long lagFor(TaskId task) {
        Long lag = statefulTasksToLagSums().get(task);
        if (lag == null) throw new IllegalStateException("Task " + task + " has no state, and so no lag");
        return lag;
    }

    @Override
    public SortedSet<TaskId> prevTasksByLag(String consumerClientId) {
        Map<TaskId, Long> lags = statefulTasksToLagSums();
        SortedSet<TaskId> sorted = new TreeSet<>(
                Comparator.<TaskId, Long>comparing(lags::get).thenComparing(Comparator.naturalOrder()));
        for (ThreadMember member : instance.members) {
            if (!member.memberId().equals(consumerClientId)) continue;
            member.subscription().offsetSums().keySet().stream().filter(lags::containsKey).forEach(sorted::add);
        }
        return sorted;
    }

    @Override
    public Map<TaskId, Long> statefulTasksToLagSums() {
        if (!hasLags) throw new UnsupportedOperationException("Lags are available only with kafkaStreamsStates(true)");
        Map<TaskId, Long> lags = new TreeMap<>();
        for (AssignableTask each : tasks.values()) {
            if (!each.isStateful()) continue;
            lags.put(each.id(), instance.runs(each) ? ThreadSubscription.RUNNING : instance.lag(each));
        }
        return lags;
    }

    @Override
    public Optional<HostInfo> hostInfo() {
        return Optional.ofNullable(HostInfo.buildFromEndpoint(instance.members.getFirst().subscription().endpoint()));
    }

    @Override
    public Map<String, String> clientTags() {
        return instance.tags();
    }

    @Override
    public Optional<String> rackId() {
        return Optional.empty();
    }
}
