package moldau.backup;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import moldau.base.Endpoint;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.engine.admin.AdminRequest;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.Uuid;
import moldau.wire.message.MetadataResponse;

/// The leaders of partitions at one moment. It asks all of them at once, without another look at the metadata.
final class LeaderSnapshot {
    private final ClusterAdmin admin;
    private final Map<Integer, Endpoint> brokers = new TreeMap<>();
    private final Map<String, MetadataResponse.Topic> topics = new HashMap<>();
    private final Map<TopicPartition, Integer> leaders = new HashMap<>();

    /// A request that is under way.
    record Asked<V>(List<TopicPartition> partitions, CompletableFuture<V> answer) {}

    /// @param names null for all topics
    private LeaderSnapshot(ClusterAdmin admin, List<String> names) {
        this.admin = admin;
        MetadataResponse metadata = admin.topics().withBrokers(names);
        metadata.brokers().forEach(each -> brokers.put(each.nodeId(), new Endpoint(each.host(), each.port())));
        for (MetadataResponse.Topic topic : metadata.topics()) {
            topics.put(topic.name(), topic);
            for (MetadataResponse.Partition each : topic.partitions()) {
                if (!brokers.containsKey(each.leaderId())) continue;
                leaders.put(new TopicPartition(topic.name(), each.partitionIndex()), each.leaderId());
            }
        }
    }

    static LeaderSnapshot ofCluster(ClusterAdmin admin) {
        return new LeaderSnapshot(admin, null);
    }

    static LeaderSnapshot of(ClusterAdmin admin, Collection<TopicPartition> partitions) {
        return new LeaderSnapshot(admin, partitions.stream().map(TopicPartition::topic).distinct().toList());
    }

    Collection<Endpoint> brokers() {
        return brokers.values();
    }

    /// @return none if there is no such topic
    List<MetadataResponse.Partition> partitions(String topic) {
        return topics.containsKey(topic) ? topics.get(topic).partitions() : List.of();
    }

    boolean has(String topic, Uuid id) {
        return topics.containsKey(topic) && topics.get(topic).topicId().equals(id);
    }

    /// Sends one request to each leader, and leaves out the partitions that have none.
    <V> List<Asked<V>> ask(
            Collection<TopicPartition> partitions, Function<List<TopicPartition>, AdminRequest<V>> request) {
        var asked = new ArrayList<Asked<V>>();
        partitions.stream().filter(leaders::containsKey)
                .collect(Collectors.groupingBy(leaders::get, TreeMap::new, Collectors.toList()))
                .forEach((id, its) -> asked.add(new Asked<>(its, request.apply(its).sendTo(brokers.get(id)))));
        return asked;
    }

    /// Waits for the answers, and passes over a leader that gives none. The caller asks again for what it lacks.
    <V> void await(List<Asked<V>> asked, BiConsumer<List<TopicPartition>, V> to) {
        for (Asked<V> each : asked) {
            try {
                to.accept(each.partitions, admin.await(each.answer));
            } catch (Unreachable e) {
                if (e.isInterruption()) throw e;
            }
        }
    }
}
