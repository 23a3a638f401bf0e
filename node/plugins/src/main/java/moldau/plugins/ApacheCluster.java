package moldau.plugins;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import moldau.broker.coordinator.CoordinatorTopics;
import moldau.state.cluster.BrokerImage;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.Ids;
import moldau.state.cluster.PartitionImage;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;

/// Brokers and partitions in Apache's types.
final class ApacheCluster {
    private ApacheCluster() {}

    /// Converts a broker to a `Node`, which has no address if the broker lacks the listener.
    static Node node(BrokerImage broker, String listener) {
        BrokerImage.Listener at = broker.listener(listener);
        return new Node(broker.id(), at == null ? "" : at.host(), at == null ? -1 : at.port(), broker.rack());
    }

    static Cluster of(String clusterId, ClusterImage image, String listener) {
        var nodes = new TreeMap<Integer, Node>();
        image.brokers().each((id, broker) -> {
            if (!broker.fenced()) nodes.put(id, node(broker, listener));
        });
        Function<Ids, Node[]> among = ids -> ids.toList().stream()
                .map(id -> nodes.containsKey(id) ? nodes.get(id) : new Node(id, "", -1)).toArray(Node[]::new);
        var partitions = new ArrayList<PartitionInfo>();
        var internal = new HashSet<String>();
        image.topics().each((name, topic) -> {
            if (CoordinatorTopics.has(name)) internal.add(name);
            for (int i = 0; i < topic.partitionCount(); i++) {
                PartitionImage it = topic.partition(i);
                partitions.add(new PartitionInfo(name, i, nodes.get(it.leader()), among.apply(it.replicas()),
                        among.apply(it.isr()), among.apply(it.replicas().where(id -> !nodes.containsKey(id)))));
            }
        });
        return new Cluster(clusterId, nodes.values(), partitions, Set.of(), internal);
    }
}
