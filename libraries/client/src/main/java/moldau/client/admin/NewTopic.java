package moldau.client.admin;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// A topic to create. If its number of partitions or its replication factor is missing or -1, the cluster's default
/// applies.
public class NewTopic {
    private final String name;
    private final int numPartitions;
    private final short replicationFactor;
    private final Map<Integer, List<Integer>> replicasAssignments;
    private Map<String, String> configs;

    public NewTopic(String name, int numPartitions, short replicationFactor) {
        this(name, numPartitions, replicationFactor, null);
    }

    public NewTopic(String name, Optional<Integer> numPartitions, Optional<Short> replicationFactor) {
        this(name, numPartitions.orElse(-1), replicationFactor.orElse((short) -1), null);
    }

    /// Creates a topic with explicit replicas.
    ///
    /// @param replicasAssignments the brokers of each partition, with the preferred leader first
    public NewTopic(String name, Map<Integer, List<Integer>> replicasAssignments) {
        this(name, -1, (short) -1, Map.copyOf(replicasAssignments));
    }

    private NewTopic(String name, int numPartitions, short replicationFactor,
            Map<Integer, List<Integer>> replicasAssignments) {
        this.name = name;
        this.numPartitions = numPartitions;
        this.replicationFactor = replicationFactor;
        this.replicasAssignments = replicasAssignments;
    }

    public String name() {
        return name;
    }

    public int numPartitions() {
        return numPartitions;
    }

    public short replicationFactor() {
        return replicationFactor;
    }

    /// Returns the brokers of each partition, or null if the cluster chooses them.
    public Map<Integer, List<Integer>> replicasAssignments() {
        return replicasAssignments;
    }

    public NewTopic configs(Map<String, String> configs) {
        this.configs = configs;
        return this;
    }

    /// Returns the topic's settings, or null if it has none.
    public Map<String, String> configs() {
        return configs;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof NewTopic that && name.equals(that.name) && numPartitions == that.numPartitions
                && replicationFactor == that.replicationFactor
                && Objects.equals(replicasAssignments, that.replicasAssignments)
                && Objects.equals(configs, that.configs);
    }

    @Override
    public int hashCode() {
        return Objects.hash(name, numPartitions, replicationFactor, replicasAssignments, configs);
    }

    @Override
    public String toString() {
        return "(name=" + name + ", numPartitions=" + (numPartitions < 0 ? "default" : numPartitions)
                + ", replicationFactor=" + (replicationFactor < 0 ? "default" : replicationFactor)
                + ", replicasAssignments=" + replicasAssignments + ", configs=" + configs + ")";
    }
}
