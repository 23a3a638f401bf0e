package moldau.client.engine.admin;

import java.util.ArrayList;
import java.util.Map;
import java.util.TreeMap;
import moldau.wire.inventory.SafeReplication;
import moldau.wire.message.CreateTopicsRequest;

/// A topic to create.
///
/// @param partitions -1 for the cluster's default
/// @param replication the replication factor, or -1 for the cluster's default
/// @param isFitted whether `replication` is only for controllers that do not fit it to their cluster
public record TopicSpec(
        String name, int partitions, short replication, Map<String, String> configs, boolean isFitted) {
    public TopicSpec(String name, int partitions, short replication, Map<String, String> configs) {
        this(name, partitions, replication, configs, false);
    }

    /// The one partition in which a service keeps its state. It is as safe as the brokers allow, whatever the cluster
    /// gives other topics.
    public static TopicSpec ofState(String name, int brokers, Map<String, String> configs) {
        int replicas = SafeReplication.replicas(brokers);
        var all = new TreeMap<>(configs);
        if (replicas == SafeReplication.REPLICAS) all.put(SafeReplication.MIN_IN_SYNC, SafeReplication.FITTED_MINIMUM);
        return new TopicSpec(name, 1, (short) replicas, all, true);
    }

    /// Returns the topic as a request lists it.
    public CreateTopicsRequest.Topic row() {
        var rows = new ArrayList<CreateTopicsRequest.Config>();
        configs.forEach((key, value) -> rows.add(new CreateTopicsRequest.Config(key, value)));
        return CreateTopicsRequest.Topic.DEFAULT.withName(name).withNumPartitions(partitions)
                .withReplicationFactor(replication).withIsFitted(isFitted).withConfigs(rows);
    }
}
