package moldau.client.admin;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import moldau.client.Refused;
import moldau.client.common.Node;
import moldau.client.common.TopicPartitionInfo;
import moldau.client.common.Uuid;
import moldau.client.common.acl.AclOperation;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.Errors;
import moldau.wire.message.DescribeClusterResponse;
import moldau.wire.message.DescribeTopicPartitionsResponse;
import moldau.wire.message.MetadataResponse;

/// Looks up topics, and converts brokers' responses to the admin API's classes.
final class TopicViews {
    private static final int OPERATIONS_OMITTED = Integer.MIN_VALUE;

    private TopicViews() {}

    /// The description or error of each topic by name, and the cluster's brokers by id.
    record Described(Map<String, DescribeTopicPartitionsResponse.Topic> topics, Map<Integer, Node> nodes) {
        static Described of(ClusterAdmin engine, Collection<String> names) {
            var topics = new LinkedHashMap<String, DescribeTopicPartitionsResponse.Topic>();
            if (names.isEmpty()) return new Described(topics, Map.of());
            for (var each : engine.topics().describe(List.copyOf(names))) topics.put(each.name(), each);
            var nodes = new HashMap<Integer, Node>();
            for (var each : engine.nodes().describe().brokers()) nodes.put(each.brokerId(), node(each));
            return new Described(topics, nodes);
        }

        TopicDescription topic(String name, boolean withOperations) {
            var found = topics.get(name);
            short code = found == null ? Errors.UNKNOWN_TOPIC_OR_PARTITION : found.errorCode();
            if (code != Errors.NONE) throw new Refused(code, "topic " + name, null);
            var partitions = new ArrayList<TopicPartitionInfo>();
            for (var each : found.partitions()) {
                partitions.add(new TopicPartitionInfo(each.partitionIndex(), nodes.get(each.leaderId()),
                        nodes(each.replicaNodes()), nodes(each.isrNodes()), nodes(each.eligibleLeaderReplicas()),
                        nodes(each.lastKnownElr())));
            }
            return new TopicDescription(name, found.isInternal(), List.copyOf(partitions),
                    withOperations ? operations(found.topicAuthorizedOperations()) : null, uuid(found.topicId()));
        }

        /// Looks up brokers by id, or returns null for null. An unknown broker becomes a node without an address.
        private List<Node> nodes(List<Integer> ids) {
            if (ids == null) return null;
            var all = new ArrayList<Node>();
            for (int each : ids) all.add(nodes.getOrDefault(each, new Node(each, "", -1)));
            return List.copyOf(all);
        }
    }

    static Node node(DescribeClusterResponse.Broker broker) {
        return new Node(broker.brokerId(), broker.host(), broker.port(), broker.rack(), broker.isFenced());
    }

    /// Decodes the bit field of authorized operations, or returns null if they were not requested.
    static Set<AclOperation> operations(int bits) {
        if (bits == OPERATIONS_OMITTED) return null;
        var all = EnumSet.noneOf(AclOperation.class);
        for (AclOperation each : AclOperation.values()) {
            boolean isOne = each.code() > AclOperation.ALL.code();
            if (isOne && (bits & 1 << each.code()) != 0) all.add(each);
        }
        return all;
    }

    static Uuid uuid(moldau.wire.Uuid id) {
        return new Uuid(id.high(), id.low());
    }

    static moldau.wire.Uuid uuid(Uuid id) {
        return new moldau.wire.Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    /// Looks up the names of topics, and then describes them. Blocks.
    static Map<Uuid, CompletableFuture<TopicDescription>> byIds(
            ClusterAdmin engine, List<Uuid> ids, boolean withOperations) {
        var named = new HashMap<Uuid, MetadataResponse.Topic>();
        for (var each : engine.topics().byIds(ids.stream().map(TopicViews::uuid).toList())) {
            named.put(uuid(each.topicId()), each);
        }
        var described = CompletableFuture.completedFuture(Described.of(engine, named.values().stream()
                .filter(each -> each.errorCode() == Errors.NONE).map(MetadataResponse.Topic::name).toList()));
        return ids.stream().collect(Collectors.toMap(id -> id, id -> described.thenApply(all -> {
            MetadataResponse.Topic topic = named.get(id);
            Refused.check(topic == null ? Errors.UNKNOWN_TOPIC_ID : topic.errorCode(), "topic " + id, null);
            return all.topic(topic.name(), withOperations);
        })));
    }
}
