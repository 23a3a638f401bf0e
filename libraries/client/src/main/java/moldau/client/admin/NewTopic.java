package moldau.client.admin;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// A topic to be made. Without a number of partitions or replicas, or with -1, it gets the cluster's default.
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

    /// @param replicasAssignments brokers by partition, the preferred leader first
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

    /// Null if the cluster is to choose.
    public Map<Integer, List<Integer>> replicasAssignments() {
        return replicasAssignments;
    }

    public NewTopic configs(Map<String, String> configs) {
        this.configs = configs;
        return this;
    }

    /// Null for none.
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
