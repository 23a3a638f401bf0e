package moldau.client.admin;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import moldau.base.Endpoint;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.common.errors.UnknownServerException;
import moldau.client.net.BrokerRole;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.message.MetadataResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;

/// Asks the leaders of partitions, with one request for each leader and without waiting for any of them.
///
/// @param <P> a partition's part of a response
/// @param <V> a partition's result
abstract class LeaderRequests<P, V> {

    /// A partition is to be asked about again, whatever the setting `retries` says.
    static final class LeaderNotReady extends RuntimeException {

        private static final long serialVersionUID = 1L;

        LeaderNotReady(Refused why) {
            super(why.getMessage(), why, false, false);
        }
    }

    private record Addressee(int leader, long kind) {}

    abstract Request request(List<TopicPartition> partitions);

    /// Puts each partition's part of the response into `parts`.
    abstract void split(Response response, Map<TopicPartition, P> parts);

    /// Converts a part, or throws its error.
    abstract V result(TopicPartition partition, P part);

    /// Partitions of different kinds go into different requests.
    long kind(TopicPartition partition) {
        return 0;
    }

    /// @return futures that may complete on the event loop
    final Map<TopicPartition, CompletableFuture<V>> send(
            Links links, MetadataResponse cluster, List<TopicPartition> partitions) {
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
        var results = new LinkedHashMap<TopicPartition, CompletableFuture<V>>();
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
            var parts = new HashMap<TopicPartition, P>();
            var answered = links.ask(role, request(led), Short.MAX_VALUE).thenAccept(it -> split(it, parts));
            for (TopicPartition each : led) results.put(each, answered.thenApply(_ -> resultIn(parts, each)));
        });
        return results;
    }

    private static RuntimeException unled(TopicPartition partition, Short topicError, Integer leader) {
        Refused why = topicError != null ? new Refused(topicError, "topic " + partition.topic(), null)
                : new Refused(leader == null ? Errors.UNKNOWN_TOPIC_OR_PARTITION : Errors.LEADER_NOT_AVAILABLE,
                        partition.toString(), null);
        return why.code() == Errors.LEADER_NOT_AVAILABLE ? new LeaderNotReady(why) : why;
    }

    private V resultIn(Map<TopicPartition, P> parts, TopicPartition partition) {
        P part = parts.get(partition);
        if (part == null) throw new UnknownServerException("The response does not mention " + partition + ".");
        return result(partition, part);
    }

    /// Throws the error of a read, which is repeated after any retriable error.
    static void checkRead(short error, TopicPartition partition, String message) {
        if (error == Errors.NONE) return;
        var why = new Refused(error, partition.toString(), message);
        throw Errors.retriable(error) ? new LeaderNotReady(why) : why;
    }

    static <T, R> List<T> byTopic(
            List<TopicPartition> partitions, BiFunction<String, List<R>, T> topic, Function<TopicPartition, R> row) {
        return partitions.stream().collect(Collectors.groupingBy(TopicPartition::topic)).entrySet().stream()
                .map(each -> topic.apply(each.getKey(), each.getValue().stream().map(row).toList())).toList();
    }
}
