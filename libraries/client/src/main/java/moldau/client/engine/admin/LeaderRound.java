package moldau.client.engine.admin;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import moldau.base.Endpoint;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.net.BrokerRole;
import moldau.client.net.Links;
import moldau.wire.Errors;

/// Looks up the leaders of partitions, and sends one request to each without waiting for any of them.
///
/// @param <P> a partition's part of a response
final class LeaderRound<P> implements BulkCall.Round<TopicPartition, P> {
    private record Addressee(int leader, long kind) {}

    private final Links links;
    private final ToLongFunction<TopicPartition> kindOf;
    private final Function<List<TopicPartition>, AdminRequest<Map<TopicPartition, P>>> requestOf;

    /// @param kindOf partitions of different kinds go into different requests
    LeaderRound(Links links, ToLongFunction<TopicPartition> kindOf,
            Function<List<TopicPartition>, AdminRequest<Map<TopicPartition, P>>> requestOf) {
        this.links = links;
        this.kindOf = kindOf;
        this.requestOf = requestOf;
    }

    static <P> BulkCall<TopicPartition, P> call(Links links, Collection<TopicPartition> partitions,
            Function<List<TopicPartition>, AdminRequest<Map<TopicPartition, P>>> requestOf) {
        return BulkCall.of(links, partitions, new LeaderRound<>(links, _ -> 0, requestOf));
    }

    @Override
    public Map<TopicPartition, CompletableFuture<P>> send(List<TopicPartition> partitions) {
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
                var to = new Addressee(leader, kindOf.applyAsLong(each));
                requests.computeIfAbsent(to, _ -> new ArrayList<>()).add(each);
            } else {
                results.put(each, CompletableFuture.failedFuture(unled(each, topicErrors.get(each.topic()), leader)));
            }
        }
        requests.forEach((to, led) -> {
            BrokerRole role = BrokerRole.leader(brokers.get(to.leader), to.leader, led);
            results.putAll(BulkCall.byKey(led, requestOf.apply(led).sendTo(role)));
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
