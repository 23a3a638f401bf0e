package moldau.client.engine.admin;

import java.util.ArrayList;
import java.util.Map;
import moldau.wire.message.CreateTopicsRequest;

/// A topic to create.
///
/// @param partitions -1 for the cluster's default
/// @param replication the replication factor, or -1 for the cluster's default
public record TopicSpec(String name, int partitions, short replication, Map<String, String> configs) {
    /// Returns the topic as a request lists it.
    public CreateTopicsRequest.Topic row() {
        var rows = new ArrayList<CreateTopicsRequest.Config>();
        configs.forEach((key, value) -> rows.add(new CreateTopicsRequest.Config(key, value)));
        return CreateTopicsRequest.Topic.DEFAULT.withName(name).withNumPartitions(partitions)
                .withReplicationFactor(replication).withConfigs(rows);
    }
}
