package moldau.client.net;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.client.common.Cluster;
import moldau.client.common.Node;
import moldau.client.common.PartitionInfo;
import moldau.client.common.Uuid;
import moldau.wire.Errors;
import moldau.wire.message.MetadataResponse;

/// Converts a broker's metadata response to the classes of Kafka's API.
public final class ClusterView {
    private ClusterView() {}

    public static Cluster of(MetadataResponse heard) {
        Map<Integer, Node> nodes = nodes(heard);
        var partitions = new ArrayList<PartitionInfo>();
        var unauthorized = new HashSet<String>();
        var internal = new HashSet<String>();
        var invalid = new HashSet<String>();
        var ids = new HashMap<String, Uuid>();
        for (var topic : heard.topics()) {
            if (topic.errorCode() == Errors.INVALID_TOPIC_EXCEPTION) invalid.add(topic.name());
            if (topic.errorCode() == Errors.NONE) {
                ids.put(topic.name(), new Uuid(topic.topicId().high(), topic.topicId().low()));
            }
            if (topic.errorCode() == Errors.TOPIC_AUTHORIZATION_FAILED) unauthorized.add(topic.name());
            if (topic.isInternal()) internal.add(topic.name());
            for (var each : topic.partitions()) partitions.add(partition(topic.name(), each, nodes));
        }
        return new Cluster(heard.clusterId(), nodes.values(), partitions, unauthorized, invalid, internal,
                nodes.get(heard.controllerId()), ids);
    }

    /// Returns the brokers by id.
    public static Map<Integer, Node> nodes(MetadataResponse heard) {
        var nodes = new TreeMap<Integer, Node>();
        for (var each : heard.brokers()) {
            nodes.put(each.nodeId(), new Node(each.nodeId(), each.host(), each.port(), each.rack()));
        }
        return nodes;
    }

    private static PartitionInfo partition(
            String topic, MetadataResponse.Partition heard, Map<Integer, Node> nodes) {
        return new PartitionInfo(topic, heard.partitionIndex(), nodes.get(heard.leaderId()),
                nodes(heard.replicaNodes(), nodes), nodes(heard.isrNodes(), nodes),
                nodes(heard.offlineReplicas(), nodes));
    }

    /// Looks up brokers by id. A broker that is missing from the metadata becomes a node without an address.
    private static Node[] nodes(List<Integer> ids, Map<Integer, Node> known) {
        Node[] nodes = new Node[ids.size()];
        for (int i = 0; i < nodes.length; i++) {
            Node node = known.get(ids.get(i));
            nodes[i] = node == null ? new Node(ids.get(i), "", -1) : node;
        }
        return nodes;
    }
}
