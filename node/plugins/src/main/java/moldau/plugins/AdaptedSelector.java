package moldau.plugins;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import moldau.broker.connection.Request;
import moldau.broker.plugin.ReplicaChooser;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.replica.ClientMetadata;
import org.apache.kafka.common.replica.PartitionView;
import org.apache.kafka.common.replica.ReplicaSelector;
import org.apache.kafka.common.replica.ReplicaView;

/// Adapts the plug-in of `replica.selector.class`.
record AdaptedSelector(Configured<ReplicaSelector> selector) implements ReplicaChooser {
    @Override
    public int choose(Request fetch, String rack, String topic, int partition, List<Candidate> candidates) {
        ClientContext asking = ClientContext.of(fetch);
        var client = new ClientMetadata.DefaultClientMetadata(
                rack, asking.clientId(), asking.clientAddress(), asking.principal(), asking.listenerName());
        var views = new LinkedHashSet<ReplicaView>();
        for (Candidate each : candidates) {
            Node node = ApacheCluster.node(each.broker(), asking.listenerName());
            // A consumer cannot be sent to a broker that lacks its listener.
            if (views.isEmpty() || !node.isEmpty()) {
                views.add(new ReplicaView.DefaultReplicaView(node, each.endOffset(), each.behindMs()));
            }
        }
        int leader = candidates.getFirst().broker().id();
        var replicas = new PartitionView.DefaultPartitionView(Collections.unmodifiableSet(views), views.getFirst());
        return selector.plugin().now("select", () -> {
            int id = selector.instance().select(new TopicPartition(topic, partition), client, replicas)
                    .map(chosen -> chosen.endpoint().id()).orElse(leader);
            if (views.stream().anyMatch(each -> each.endpoint().id() == id)) return id;
            throw new IllegalStateException("it chose broker " + id + ", which is not one of the candidates");
        }, leader);
    }
}
