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
import moldau.client.net.Links;
import moldau.wire.Uuid;
import moldau.wire.message.MetadataResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;

/// The leaders of partitions at one moment. It asks all of them at once, without another look at the metadata.
final class LeaderSnapshot {
    private final Links links;
    private final Map<Integer, Endpoint> brokers = new TreeMap<>();
    private final Map<String, MetadataResponse.Topic> topics = new HashMap<>();
    private final Map<TopicPartition, Integer> leaders = new HashMap<>();

    /// A request that is under way.
    record Asked(List<TopicPartition> partitions, CompletableFuture<Response> answer) {}

    /// @param names null for all topics
    private LeaderSnapshot(Links links, List<String> names) {
        this.links = links;
        MetadataResponse metadata = links.metadata(names, false);
        metadata.brokers().forEach(each -> brokers.put(each.nodeId(), new Endpoint(each.host(), each.port())));
        for (MetadataResponse.Topic topic : metadata.topics()) {
            topics.put(topic.name(), topic);
            for (MetadataResponse.Partition each : topic.partitions()) {
                if (!brokers.containsKey(each.leaderId())) continue;
                leaders.put(new TopicPartition(topic.name(), each.partitionIndex()), each.leaderId());
            }
        }
    }

    static LeaderSnapshot ofCluster(Links links) {
        return new LeaderSnapshot(links, null);
    }

    static LeaderSnapshot of(Links links, Collection<TopicPartition> partitions) {
        return new LeaderSnapshot(links, partitions.stream().map(TopicPartition::topic).distinct().toList());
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
    List<Asked> ask(Collection<TopicPartition> partitions, Function<List<TopicPartition>, Request> request) {
        var asked = new ArrayList<Asked>();
        partitions.stream().filter(leaders::containsKey)
                .collect(Collectors.groupingBy(leaders::get, TreeMap::new, Collectors.toList()))
                .forEach((id, its) -> asked.add(new Asked(its, links.ask(brokers.get(id), request.apply(its)))));
        return asked;
    }

    /// Waits for the answers, and passes over a leader that gives none. The caller asks again for what it lacks.
    void await(List<Asked> asked, BiConsumer<List<TopicPartition>, Response> to) {
        for (Asked each : asked) {
            try {
                to.accept(each.partitions, links.await(each.answer));
            } catch (Unreachable e) {
                if (e.isInterruption()) throw e;
            }
        }
    }
}
