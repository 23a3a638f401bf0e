package moldau.client.producer;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import moldau.client.common.Cluster;
import moldau.client.common.PartitionInfo;

/// Sends records to the partitions in turn, whatever their keys are.
public class RoundRobinPartitioner implements Partitioner {
    private final Map<String, AtomicInteger> turns = new ConcurrentHashMap<>();

    @Override
    public void configure(Map<String, ?> configs) {
    }

    @Override
    public int partition(
            String topic, Object key, byte[] keyBytes, Object value, byte[] valueBytes, Cluster cluster) {
        int turn = turns.computeIfAbsent(topic, _ -> new AtomicInteger()).getAndIncrement() & Integer.MAX_VALUE;
        List<PartitionInfo> led = cluster.availablePartitionsForTopic(topic);
        return led.isEmpty() ? turn % cluster.partitionCountForTopic(topic) : led.get(turn % led.size()).partition();
    }

    @Override
    public void close() {
    }
}
