package moldau.status;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.message.MetadataResponse;

/// Which brokers hold and lead each partition at one moment.
///
/// @param leaders -1 where there is none
/// @param brokers that are up
public record ReplicaCensus(
        Map<TopicPartition, List<Integer>> replicas, Map<TopicPartition, Integer> leaders, List<Integer> brokers) {

    /// Reads the cluster's metadata. Blocks.
    public static ReplicaCensus of(ClusterAdmin admin) {
        MetadataResponse now = admin.topics().withBrokers(null);
        var replicas = new TreeMap<TopicPartition, List<Integer>>();
        var leaders = new TreeMap<TopicPartition, Integer>();
        for (MetadataResponse.Topic topic : now.topics()) {
            for (MetadataResponse.Partition each : topic.partitions()) {
                var partition = new TopicPartition(topic.name(), each.partitionIndex());
                replicas.put(partition, each.replicaNodes());
                leaders.put(partition, each.leaderId());
            }
        }
        return new ReplicaCensus(
                replicas, leaders, now.brokers().stream().map(MetadataResponse.Broker::nodeId).toList());
    }

    /// Returns the partitions that have no leader.
    public Set<TopicPartition> leaderless() {
        var found = new TreeSet<>(leaders.keySet());
        found.removeIf(this::isLed);
        return found;
    }

    public boolean isLed(TopicPartition partition) {
        return leaders.getOrDefault(partition, -1) >= 0;
    }

    /// Returns the size of each replica of these partitions, by broker. A partition that no broker reports is left out.
    /// Blocks.
    public static Map<TopicPartition, Map<Integer, Long>> sizes(ClusterAdmin admin, Set<TopicPartition> wanted) {
        var sizes = new HashMap<TopicPartition, Map<Integer, Long>>();
        if (wanted.isEmpty()) return sizes;
        var brokers = admin.nodes().metadata().brokers().stream().map(each -> each.nodeId()).toList();
        var logDirs = admin.logDirs().describe(brokers).await();
        for (int broker : brokers) {
            for (var dir : logDirs.get(broker)) {
                for (var topic : dir.topics()) {
                    for (var each : topic.partitions()) {
                        var partition = new TopicPartition(topic.name(), each.partitionIndex());
                        if (!wanted.contains(partition)) continue;
                        sizes.computeIfAbsent(partition, _ -> new HashMap<>())
                                .merge(broker, each.partitionSize(), Math::max);
                    }
                }
            }
        }
        return sizes;
    }
}
