package moldau.status;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import moldau.client.TopicPartition;
import moldau.client.common.IsolationLevel;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.Errors;

/// The start or end offsets of many partitions, from the leaders that respond at once.
///
/// @param byTopic indexed by partition; -1 where the offset is not known
/// @param responding the brokers that have responded
/// @param isDenied whether the caller may not describe some topic
public record BrokerOffsets(Map<String, long[]> byTopic, Set<Integer> responding, boolean isDenied) {

    /// Asks each of the brokers once, even one that leads none of the partitions. Blocks.
    ///
    /// @param leaders the leader of each partition, by topic
    /// @param which [AdminOffsets#EARLIEST] or [AdminOffsets#LATEST]
    public static BrokerOffsets ask(ClusterAdmin admin, Collection<Integer> brokers, Map<String, int[]> leaders,
            long which, IsolationLevel isolation) {
        var byTopic = new HashMap<String, long[]>();
        leaders.forEach((topic, its) -> byTopic.put(topic, Arrays.stream(its).mapToLong(_ -> -1).toArray()));
        var responses = EachBroker.ask(admin, brokers,
                broker -> admin.offsets().listRequest(ledBy(broker, leaders), _ -> which, isolation.id()));
        boolean isDenied = false;
        for (var each : responses.values().stream().flatMap(rows -> rows.entrySet().stream()).toList()) {
            TopicPartition at = each.getKey();
            short error = each.getValue().errorCode();
            if (error == Errors.NONE) byTopic.get(at.topic())[at.partition()] = each.getValue().offset();
            isDenied |= error == Errors.TOPIC_AUTHORIZATION_FAILED;
        }
        return new BrokerOffsets(byTopic, Set.copyOf(responses.keySet()), isDenied);
    }

    private static List<TopicPartition> ledBy(int broker, Map<String, int[]> leaders) {
        var led = new ArrayList<TopicPartition>();
        leaders.forEach((topic, its) -> IntStream.range(0, its.length).filter(i -> its[i] == broker)
                .forEach(i -> led.add(new TopicPartition(topic, i))));
        return led;
    }

    /// Returns -1 if the offset is not known.
    public long of(TopicPartition at) {
        long[] offsets = byTopic.get(at.topic());
        return offsets == null || at.partition() < 0 || at.partition() >= offsets.length ? -1 : offsets[at.partition()];
    }

    /// Returns 0 for a topic that does not exist.
    public int partitionCount(String topic) {
        return byTopic.containsKey(topic) ? byTopic.get(topic).length : 0;
    }

    public Map<TopicPartition, Long> known() {
        var known = new HashMap<TopicPartition, Long>();
        byTopic.forEach((topic, offsets) -> {
            for (int i = 0; i < offsets.length; i++) {
                if (offsets[i] >= 0) known.put(new TopicPartition(topic, i), offsets[i]);
            }
        });
        return known;
    }
}
