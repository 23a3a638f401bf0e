package moldau.streams.engine.run;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import moldau.client.TopicPartition;
import moldau.streams.engine.group.StoreNames;
import moldau.streams.engine.group.ThreadAssignment;
import moldau.streams.engine.topology.SubTopology;
import moldau.streams.engine.topology.TopologyPlan;
import moldau.streams.errors.MissingSourceTopicException;
import moldau.streams.processor.TaskId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Lets a thread work in a group whose leader has another topology, as while a new version replaces one instance at a
/// time. That leader creates only its own internal topics, and assigns only its own tasks.
final class TopologyRollout {

    private static final Logger LOG = LoggerFactory.getLogger(TopologyRollout.class);
    /// A static member is replaced without a rebalance, so a thread with unknown tasks asks for one this often.
    private static final long REJOIN_MS = 60_000;

    private final Application application;
    private final StreamsMember member;
    private ThreadAssignment checked;
    private boolean hasItsTopics;
    private long rejoinAtMs = Long.MAX_VALUE;

    TopologyRollout(Application application, StreamsMember member) {
        this.application = application;
        this.member = member;
    }

    StoreNames storeNames() {
        return StoreNames.of(application.lastPlan().subTopologies().stream()
                .collect(Collectors.toMap(SubTopology::id, each -> each.stores().keySet())));
    }

    /// Takes the tasks that this topology does not have out of a new assignment. Their input stays unread.
    void setUnknownTasksAside() {
        if (member.assignment() == checked) return;
        checked = member.assignment();
        rejoinAtMs = Long.MAX_VALUE;
        TopologyPlan plan = application.planFor(member.active(), member.standby());
        Map<TaskId, Set<TopicPartition>> unknown = new TreeMap<>(member.standby());
        unknown.putAll(member.active());
        unknown.entrySet().removeIf(task -> plan.subTopologies().stream().anyMatch(sub ->
                sub.id() == task.getKey().subtopology()
                        && task.getValue().stream().allMatch(input -> sub.sourceTopics().contains(input.topic()))));
        if (unknown.isEmpty()) return;
        member.dropTasks(unknown.keySet());
        rejoinAtMs = application.world().clock().nowMs() + REJOIN_MS;
        LOG.warn("The instances of {} run different topologies, and this one cannot run the assigned tasks {}. They"
                + " wait until all instances have the same topology. If no deployment is in progress, check whether two"
                + " programs share an application.id.", application.id(), unknown);
    }

    /// Returns true at most once per assignment.
    boolean isRebalanceDue() {
        if (application.world().clock().nowMs() < rejoinAtMs) return false;
        rejoinAtMs = Long.MAX_VALUE;
        return true;
    }

    /// Creates the internal topics that the leader did not know of, before the thread opens its first task.
    void createMissingTopics() {
        boolean hasTasks = !member.active().isEmpty() || !member.standby().isEmpty();
        if (hasItsTopics || !hasTasks || member.isAlone() || member.isInStreamsGroup()) return;
        Map<String, Integer> known = application.topics().partitions();
        List<TaskLayout.Made> missing;
        try {
            missing = new TaskLayout(application.plan(known.keySet()), known)
                    .internalTopics(application.windowRetentionMs()).stream()
                    .filter(each -> !known.containsKey(each.name())).toList();
        } catch (MissingSourceTopicException _) {
            // This broker may be behind. If the topic is really missing, a leader with this topology will say so.
            return;
        }
        if (!missing.isEmpty()) {
            application.checkStateIsFound(known.keySet());
            application.topics().prepare(missing);
        }
        hasItsTopics = true;
    }
}
