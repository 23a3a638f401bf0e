package moldau.client.engine.admin;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import moldau.base.Endpoint;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.net.BrokerRole;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.message.Request;
import moldau.wire.message.Response;

/// Asks the leaders of partitions, with one request for each leader and without waiting for any of them.
///
/// @param <P> a partition's part of a response
/// @param <V> a partition's result
public abstract class LeaderRequests<P, V> {
    private record Addressee(int leader, long kind) {}

    protected abstract Request request(List<TopicPartition> partitions);

    /// Puts each partition's part of the response into `parts`.
    protected abstract void split(Response response, Map<TopicPartition, P> parts);

    /// Converts a part, or throws its error.
    protected abstract V result(TopicPartition partition, P part);

    /// Partitions of different kinds go into different requests.
    protected long kind(TopicPartition partition) {
        return 0;
    }

    public final BulkCall<TopicPartition, V> toLeaders(Links links, Collection<TopicPartition> partitions) {
        return BulkCall.of(links, partitions, some -> send(links, some)).map(this::result);
    }

    /// Gives each partition its part of a response.
    final Map<TopicPartition, CompletableFuture<P>> parts(
            List<TopicPartition> partitions, CompletableFuture<Response> response) {
        return BulkCall.byKey(partitions, response.thenApply(it -> {
            var parts = new HashMap<TopicPartition, P>();
            split(it, parts);
            return parts;
        }));
    }

    private Map<TopicPartition, CompletableFuture<P>> send(Links links, List<TopicPartition> partitions) {
        var cluster = links.metadata(partitions.stream().map(TopicPartition::topic).distinct().toList(), false);
        var brokers = new HashMap<Integer, Endpoint>();
        for (var each : cluster.brokers()) brokers.put(each.nodeId(), new Endpoint(each.host(), each.port()));
        var topicErrors = new HashMap<String, Short>();
        var leaders = new HashMap<TopicPartition, Integer>();
        for (var topic : cluster.topics()) {
            if (topic.errorCode() != Errors.NONE) topicErrors.put(topic.name(), topic.errorCode());
            for (var each : topic.partitions()) {
                leaders.put(new TopicPartition(topic.name(), each.partitionIndex()), each.leaderId());
            }
        }
        var results = new LinkedHashMap<TopicPartition, CompletableFuture<P>>();
        var requests = new LinkedHashMap<Addressee, List<TopicPartition>>();
        for (TopicPartition each : partitions) {
            Integer leader = leaders.get(each);
            if (brokers.containsKey(leader)) {
                requests.computeIfAbsent(new Addressee(leader, kind(each)), _ -> new ArrayList<>()).add(each);
            } else {
                results.put(each, CompletableFuture.failedFuture(unled(each, topicErrors.get(each.topic()), leader)));
            }
        }
        requests.forEach((to, led) -> {
            BrokerRole role = BrokerRole.leader(brokers.get(to.leader), to.leader, led);
            results.putAll(parts(led, links.ask(role, request(led), Short.MAX_VALUE)));
        });
        return results;
    }

    private static RuntimeException unled(TopicPartition partition, Short topicError, Integer leader) {
        Refused why = topicError != null ? new Refused(topicError, "topic " + partition.topic(), null)
                : new Refused(leader == null ? Errors.UNKNOWN_TOPIC_OR_PARTITION : Errors.LEADER_NOT_AVAILABLE,
                        partition.toString(), null);
        return why.code() == Errors.LEADER_NOT_AVAILABLE ? new NotReady(why) : why;
    }
}
