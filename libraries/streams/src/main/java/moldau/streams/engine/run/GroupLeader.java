package moldau.streams.engine.run;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import moldau.base.fault.Malformed;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.common.KafkaException;
import moldau.client.engine.admin.AdminOffsets;
import moldau.client.engine.admin.Committed;
import moldau.client.engine.group.Assignor;
import moldau.streams.StreamsConfig;
import moldau.streams.engine.group.AssignableTask;
import moldau.streams.engine.group.AssignmentRound;
import moldau.streams.engine.group.ProgramAssignor;
import moldau.streams.engine.group.ThreadAssignment;
import moldau.streams.engine.task.UserCode;
import moldau.streams.engine.topology.SubTopology;
import moldau.streams.engine.topology.TopologyPlan;
import moldau.streams.errors.MissingSourceTopicException;
import moldau.streams.processor.TaskId;
import moldau.streams.processor.assignment.AssignmentConfigs;
import moldau.streams.processor.assignment.TaskAssignor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What the leader of the application's group does beside reckoning: it makes the internal topics, and
/// asks how long the changelogs are.
final class GroupLeader {
    private static final Logger LOG = LoggerFactory.getLogger(GroupLeader.class);

    private final Application application;
    /// Null unless the program has one of its own.
    private final TaskAssignor assignor;
    private RuntimeException failure;
    private int instanceCount;

    GroupLeader(Application application) {
        this.application = application;
        this.assignor = application.config().instance(StreamsConfig.TASK_ASSIGNOR_CLASS_CONFIG, TaskAssignor.class);
    }

    /// Assigns, whatever happens: what goes wrong is told to all members.
    Assignor.Plan assign(List<Assignor.Member> members, Map<String, Integer> counts) {
        AssignmentRound round;
        try {
            round = new AssignmentRound(members);
        } catch (Malformed strange) {
            throw new KafkaException("The group " + application.id()
                    + " has members that are not instances of this application: "
                    + strange.getMessage(), strange);
        }
        failure = null;
        instanceCount = round.instanceCount();
        if (round.isToEnd()) return new Assignor.Plan(round.refuse(ThreadAssignment.SHUT_DOWN), counts);
        try {
            return assign(round);
        } catch (MissingSourceTopicException missing) {
            failure = missing;
            return new Assignor.Plan(round.refuse(ThreadAssignment.MISSING_TOPIC), counts);
        } catch (KafkaException | Refused | Unreachable refused) {
            failure = refused;
            return new Assignor.Plan(round.refuse(ThreadAssignment.FAILED), counts);
        }
    }

    /// Why nobody got anything when this thread assigned last; null if it did not, or it went well.
    RuntimeException failure() {
        return failure;
    }

    /// How many instances took part when this thread assigned last.
    int instanceCount() {
        return instanceCount;
    }

    private Assignor.Plan assign(AssignmentRound round) {
        Map<String, Integer> known = application.topics().partitions();
        application.checkStateIsFound(known.keySet());
        TopologyPlan plan = application.plan(known.keySet());
        TaskLayout layout = new TaskLayout(plan, known);
        application.topics().prepare(layout.internalTopics(application.windowRetentionMs()));
        List<AssignableTask> tasks = tasks(plan, layout);
        if (assignor == null) {
            return new Assignor.Plan(round.assign(tasks, application.rules(), application.probeAtMs()),
                    layout.counts());
        }
        ProgramAssignor program = new ProgramAssignor(assignor, AssignmentConfigs.of(application.config()),
                task -> Set.copyOf(plan.subTopology(task.subtopology()).stores().keySet()),
                task -> plan.subTopology(task.subtopology()).changelogs().values().stream()
                        .map(each -> new TopicPartition(each.name(), task.partition())).collect(Collectors.toSet()));
        return new Assignor.Plan(
                UserCode.call("The task assignor", () -> round.assign(tasks, program)), layout.counts());
    }

    private List<AssignableTask> tasks(TopologyPlan plan, TaskLayout layout) {
        Map<TaskId, Set<TopicPartition>> changelogs = new HashMap<>();
        Set<TopicPartition> all = new TreeSet<>();
        Map<TaskId, Set<TopicPartition>> inputs = layout.inputs();
        for (TaskId task : inputs.keySet()) {
            Set<TopicPartition> its = new TreeSet<>();
            for (SubTopology.ChangelogTopic each : plan.subTopology(task.subtopology()).changelogs().values()) {
                TopicPartition changelog = new TopicPartition(each.name(), task.partition());
                if (!each.isSource() || inputs.get(task).contains(changelog)) its.add(changelog);
            }
            changelogs.put(task, its);
            all.addAll(its);
        }
        Map<TopicPartition, Long> ends = ends(all, layout.counts().keySet());
        List<AssignableTask> tasks = new ArrayList<>();
        inputs.forEach((task, its) -> tasks.add(new AssignableTask(
                task, its, !changelogs.get(task).isEmpty(), sum(changelogs.get(task), ends))));
        return tasks;
    }

    /// Empty if the brokers do not say it: then tasks stay where they are.
    private Map<TopicPartition, Long> ends(Collection<TopicPartition> changelogs, Set<String> inputs) {
        if (changelogs.isEmpty()) return Map.of();
        try {
            Map<TopicPartition, Long> ends =
                    new HashMap<>(application.admin().offsets().at(changelogs, AdminOffsets.LATEST));
            if (changelogs.stream().noneMatch(each -> inputs.contains(each.topic()))) return ends;
            // No store has more of an input than the group has committed.
            Map<TopicPartition, Committed> committed = application.admin().groupOffsets().committed(application.id());
            ends.replaceAll((changelog, end) -> !inputs.contains(changelog.topic()) ? end
                    : committed.containsKey(changelog) ? committed.get(changelog).offset() : 0);
            return ends;
        } catch (Refused | Unreachable failure) {
            LOG.warn("The end offsets of the changelogs could not be fetched, so tasks stay where they are: {}",
                    failure.getMessage());
            return Map.of();
        }
    }

    private static long sum(Set<TopicPartition> changelogs, Map<TopicPartition, Long> ends) {
        long sum = 0;
        for (TopicPartition each : changelogs) {
            Long end = ends.get(each);
            if (end == null) return AssignableTask.UNKNOWN;
            sum += end;
        }
        return sum;
    }
}
