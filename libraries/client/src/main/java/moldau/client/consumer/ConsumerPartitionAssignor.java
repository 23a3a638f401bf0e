package moldau.client.consumer;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import moldau.client.TopicPartition;
import moldau.client.common.Cluster;
import moldau.client.common.Configurable;
import moldau.client.common.config.NamedClass;

/// Assigns partitions to the members of a classic group. Name it in `partition.assignment.strategy`.
public interface ConsumerPartitionAssignor {
    /// Returns the data that this member sends to the group's leader whenever it joins, or null.
    default ByteBuffer subscriptionUserData(Set<String> topics) {
        return null;
    }

    /// Computes the assignment of all members. It is called on the group's leader.
    GroupAssignment assign(Cluster metadata, GroupSubscription groupSubscription);

    /// Receives this member's assignment.
    default void onAssignment(Assignment assignment, ConsumerGroupMetadata metadata) {
    }

    default List<RebalanceProtocol> supportedProtocols() {
        return List.of(RebalanceProtocol.EAGER);
    }

    default short version() {
        return 0;
    }

    /// Returns the assignor's name in the protocol. All members of a group need one assignor in common.
    String name();

    /// Creates and configures an instance of each named class.
    ///
    /// @throws moldau.client.common.config.ConfigException if two assignors have the same name
    static List<ConsumerPartitionAssignor> getAssignorInstances(
            List<String> assignorClasses, Map<String, Object> configs) {
        var all = new ArrayList<ConsumerPartitionAssignor>();
        // Whatever the type says, a list from settings may hold classes as well as their names.
        List<?> named = assignorClasses == null ? List.of() : assignorClasses;
        for (Object each : named) {
            ConsumerPartitionAssignor made = NamedClass.instance(NamedClass.of(
                    ConsumerConfig.PARTITION_ASSIGNMENT_STRATEGY_CONFIG, each, ConsumerPartitionAssignor.class));
            if (made instanceof Configurable configurable) configurable.configure(configs);
            all.add(made);
        }
        return BuiltIn.distinct(all);
    }

    /// Whether members release all partitions before a rebalance, or only those that move.
    enum RebalanceProtocol {
        EAGER(0),
        COOPERATIVE(1);

        private final byte id;

        RebalanceProtocol(int id) {
            this.id = (byte) id;
        }

        public byte id() {
            return id;
        }

        public static RebalanceProtocol forId(byte id) {
            for (RebalanceProtocol each : values()) if (each.id == id) return each;
            throw new IllegalArgumentException("No rebalance protocol has the id " + id);
        }
    }

    /// The topics that a member subscribes to, and the partitions that it holds.
    final class Subscription {
        private final List<String> topics;
        private final ByteBuffer userData;
        private final List<TopicPartition> ownedPartitions;
        private final int generationId;
        private final Optional<String> rackId;
        private Optional<String> groupInstanceId = Optional.empty();

        public Subscription(List<String> topics, ByteBuffer userData, List<TopicPartition> ownedPartitions,
                int generationId, Optional<String> rackId) {
            this.topics = topics;
            this.userData = userData;
            this.ownedPartitions = ownedPartitions;
            this.generationId = generationId;
            this.rackId = rackId;
        }

        public Subscription(List<String> topics, ByteBuffer userData, List<TopicPartition> ownedPartitions) {
            this(topics, userData, ownedPartitions, -1, Optional.empty());
        }

        public Subscription(List<String> topics, ByteBuffer userData) {
            this(topics, userData, List.of());
        }

        public Subscription(List<String> topics) {
            this(topics, null);
        }

        public List<String> topics() {
            return topics;
        }

        /// Returns the member's data for the assignor, or null.
        public ByteBuffer userData() {
            return userData;
        }

        public List<TopicPartition> ownedPartitions() {
            return ownedPartitions;
        }

        public Optional<String> rackId() {
            return rackId;
        }

        public void setGroupInstanceId(Optional<String> groupInstanceId) {
            this.groupInstanceId = groupInstanceId;
        }

        public Optional<String> groupInstanceId() {
            return groupInstanceId;
        }

        public Optional<Integer> generationId() {
            return generationId < 0 ? Optional.empty() : Optional.of(generationId);
        }

        @Override
        public String toString() {
            return "Subscription(topics=" + topics + ", ownedPartitions=" + ownedPartitions + ", groupInstanceId="
                    + groupInstanceId.orElse("null") + ", generationId=" + generationId + ")";
        }
    }

    /// The partitions that are assigned to one member.
    final class Assignment {
        private final List<TopicPartition> partitions;
        private final ByteBuffer userData;

        public Assignment(List<TopicPartition> partitions, ByteBuffer userData) {
            this.partitions = partitions;
            this.userData = userData;
        }

        public Assignment(List<TopicPartition> partitions) {
            this(partitions, null);
        }

        public List<TopicPartition> partitions() {
            return partitions;
        }

        /// Returns the assignor's data for the member, or null.
        public ByteBuffer userData() {
            return userData;
        }

        @Override
        public String toString() {
            return "Assignment(partitions=" + partitions + ")";
        }
    }

    /// The subscriptions of all members, by member id.
    final class GroupSubscription {
        private final Map<String, Subscription> subscriptions;

        public GroupSubscription(Map<String, Subscription> subscriptions) {
            this.subscriptions = subscriptions;
        }

        public Map<String, Subscription> groupSubscription() {
            return subscriptions;
        }

        @Override
        public String toString() {
            return "GroupSubscription(subscriptions=" + subscriptions + ")";
        }
    }

    /// The assignments of all members, by member id.
    final class GroupAssignment {
        private final Map<String, Assignment> assignments;

        public GroupAssignment(Map<String, Assignment> assignments) {
            this.assignments = assignments;
        }

        public Map<String, Assignment> groupAssignment() {
            return assignments;
        }

        @Override
        public String toString() {
            return "GroupAssignment(assignments=" + assignments + ")";
        }
    }
}
