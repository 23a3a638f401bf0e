package moldau.client.consumer;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import moldau.client.TopicPartition;
import moldau.client.common.Cluster;
import moldau.client.common.Node;
import moldau.client.common.PartitionInfo;
import moldau.client.common.config.ConfigException;
import moldau.client.engine.group.Assignor;

/// The base of the public assignors that wrap one of the engine's. A consumer uses the wrapped assignor directly, so
/// these methods serve programs that call or extend the class.
abstract class BuiltIn implements ConsumerPartitionAssignor {
    private final Assignor assignor;

    BuiltIn(Assignor assignor) {
        this.assignor = assignor;
    }

    Assignor assignor() {
        return assignor;
    }

    /// Checks that the assignors have distinct names, because the group selects an assignor by name.
    ///
    /// @throws ConfigException if two have the same name
    static List<ConsumerPartitionAssignor> distinct(List<ConsumerPartitionAssignor> assignors) {
        var byName = new HashMap<String, ConsumerPartitionAssignor>();
        for (ConsumerPartitionAssignor each : assignors) {
            ConsumerPartitionAssignor before = byName.put(each.name(), each);
            if (before == null) continue;
            throw new ConfigException(before.getClass().getName() + " and " + each.getClass().getName() + " are both"
                    + " called " + each.name() + ": leave one out of partition.assignment.strategy.");
        }
        return assignors;
    }

    @Override
    public String name() {
        return assignor.label();
    }

    @Override
    public List<RebalanceProtocol> supportedProtocols() {
        return assignor.isCooperative() ? List.of(RebalanceProtocol.COOPERATIVE, RebalanceProtocol.EAGER)
                : List.of(RebalanceProtocol.EAGER);
    }

    @Override
    public ByteBuffer subscriptionUserData(Set<String> topics) {
        byte[] data = assignor.userData(topics);
        return data == null ? null : ByteBuffer.wrap(data);
    }

    @Override
    public void onAssignment(Assignment assignment, ConsumerGroupMetadata metadata) {
        assignor.assigned(new Assignor.Share(assignment.partitions(), null), metadata.generationId());
    }

    @Override
    public GroupAssignment assign(Cluster metadata, GroupSubscription groupSubscription) {
        var partitions = new TreeMap<String, List<PartitionInfo>>();
        for (Subscription each : groupSubscription.groupSubscription().values()) {
            for (String topic : each.topics()) {
                if (metadata.partitionCountForTopic(topic) != null) {
                    partitions.put(topic, metadata.partitionsForTopic(topic));
                }
            }
        }
        var assignments = new HashMap<String, Assignment>();
        assignPartitions(partitions, groupSubscription.groupSubscription())
                .forEach((id, its) -> assignments.put(id, new Assignment(its)));
        return new GroupAssignment(assignments);
    }

    /// Returns the partitions of each member, by member id. Every member has an entry.
    public Map<String, List<TopicPartition>> assignPartitions(
            Map<String, List<PartitionInfo>> partitionsPerTopic, Map<String, Subscription> subscriptions) {
        var counts = new TreeMap<String, Integer>();
        partitionsPerTopic.forEach((topic, partitions) -> counts.put(topic, partitions.size()));
        if (subscriptions.values().stream().allMatch(each -> each.rackId().isEmpty())) {
            // Without racks the public overload is used, because a subclass may override it.
            return assign(counts, subscriptions);
        }
        var racks = new HashMap<TopicPartition, Set<String>>();
        partitionsPerTopic.forEach((topic, partitions) -> {
            for (PartitionInfo each : partitions) racks.put(new TopicPartition(topic, each.partition()), racks(each));
        });
        return assign(counts, subscriptions, racks);
    }

    private static Set<String> racks(PartitionInfo partition) {
        var racks = new HashSet<String>();
        if (partition.replicas() == null) return racks;
        for (Node each : partition.replicas()) if (each != null && each.hasRack()) racks.add(each.rack());
        return racks;
    }

    /// Assigns partitions from the topics' partition counts alone, without regard to racks.
    public Map<String, List<TopicPartition>> assign(
            Map<String, Integer> partitionsPerTopic, Map<String, Subscription> subscriptions) {
        return assign(partitionsPerTopic, subscriptions, Map.of());
    }

    private Map<String, List<TopicPartition>> assign(Map<String, Integer> counts,
            Map<String, Subscription> subscriptions, Map<TopicPartition, Set<String>> racks) {
        var members = new ArrayList<Assignor.Member>();
        subscriptions.forEach((id, each) -> members.add(new Assignor.Member(id, each.groupInstanceId().orElse(null),
                each.topics(), each.ownedPartitions(), each.generationId().orElse(-1),
                AssignorAdapter.bytes(each.userData()), each.rackId().orElse(null))));
        var shares = new HashMap<String, List<TopicPartition>>();
        assignor.assign(members, counts, racks).shares().forEach((id, its) -> shares.put(id, its.partitions()));
        return shares;
    }
}
