package moldau.client.engine.admin;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.CreatePartitionsRequest;
import moldau.wire.message.CreatePartitionsResponse;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.CreateTopicsResponse;
import moldau.wire.message.DeleteTopicsRequest;
import moldau.wire.message.DeleteTopicsResponse;
import moldau.wire.message.DescribeTopicPartitionsResponse;
import moldau.wire.message.MetadataRequest;
import moldau.wire.message.MetadataResponse;

/// Looks up, creates, enlarges and deletes topics.
public final class AdminTopics {
    private final Links links;
    private final int timeoutMs;

    /// One topic's entry in a response, with the response's throttle time.
    private record Row<T>(T topic, int throttleTimeMs) {
        static <T> List<Row<T>> all(List<T> topics, int throttleTimeMs) {
            return topics.stream().map(each -> new Row<>(each, throttleTimeMs)).toList();
        }

        void check(Object name, short error, String message) {
            Refused.check(error, "topic " + name, message, throttleTimeMs);
        }
    }

    AdminTopics(Links links, int timeoutMs) {
        this.links = links;
        this.timeoutMs = timeoutMs;
    }

    /// Sets how long the controller may take for a change.
    public AdminTopics within(int ms) {
        return new AdminTopics(links, ms);
    }

    /// Returns the brokers, and the partitions and leaders of these topics.
    ///
    /// @param names null for all topics
    public MetadataResponse withBrokers(List<String> names) {
        return links.metadata(names, false);
    }

    /// As [#withBrokers], but a broker with `auto.create.topics.enable` begins to create a missing topic.
    public MetadataResponse withBrokersCreating(String name) {
        return links.metadata(List.of(name), true);
    }

    /// @param names null for all topics
    /// @param withOperations true to include the caller's permissions on each topic
    public AdminRequest<MetadataResponse> metadataRequest(Collection<String> names, boolean withOperations) {
        return metadataOf(names == null ? null : names.stream().map(MetadataRequest.Topic.DEFAULT::withName).toList(),
                withOperations);
    }

    private AdminRequest<MetadataResponse> metadataOf(List<MetadataRequest.Topic> topics, boolean withOperations) {
        var request = MetadataRequest.DEFAULT.withAllowAutoTopicCreation(false).withTopics(topics)
                .withIncludeTopicAuthorizedOperations(withOperations);
        return AdminRequest.of(links, request, MetadataResponse.class);
    }

    /// Returns the entries in Metadata for these ids, whatever their error codes.
    public List<MetadataResponse.Topic> byIds(List<Uuid> ids) {
        return metadataOf(ids.stream().map(id -> new MetadataRequest.Topic(id, null)).toList(), false).await().topics();
    }

    /// Returns the partitions and leaders of all topics, including internal ones, sorted by name.
    public List<MetadataResponse.Topic> list() {
        return withBrokers(null).topics().stream().sorted(Comparator.comparing(MetadataResponse.Topic::name)).toList();
    }

    /// Returns the partitions and leaders of a topic, or null if it does not exist.
    public MetadataResponse.Topic find(String name) {
        var topic = withBrokers(List.of(name)).topics().getFirst();
        if (topic.errorCode() == Errors.UNKNOWN_TOPIC_OR_PARTITION) return null;
        Refused.check(topic.errorCode(), "topic " + name, null);
        return topic;
    }

    /// Describes topics in detail, including their eligible leader replicas (KIP-966).
    ///
    /// @param names null or empty for all topics
    public List<DescribeTopicPartitionsResponse.Topic> describe(List<String> names) {
        return TopicDetails.of(links, names, metadataRequest(names == null || names.isEmpty() ? null : names, true));
    }

    /// Returns each topic's entry in Metadata, whatever its error code.
    public BulkCall<String, MetadataResponse.Topic> metadata(Collection<String> names) {
        return BulkCall.toAnyBroker(
                links, names, some -> links.metadata(some, false).topics(), MetadataResponse.Topic::name);
    }

    /// Returns the partitions of a topic, in order.
    ///
    /// @throws Refused with `UNKNOWN_TOPIC_OR_PARTITION` if the topic does not exist
    public List<TopicPartition> partitions(String name) {
        return allPartitions(List.of(name));
    }

    /// Returns the partitions of each topic, in order.
    public BulkCall<String, List<TopicPartition>> partitions(Collection<String> names) {
        return metadata(names).map((name, topic) -> {
            Refused.check(topic.errorCode(), "topic " + name, null);
            return topic.partitions().stream().map(it -> new TopicPartition(name, it.partitionIndex())).sorted()
                    .toList();
        });
    }

    /// Returns the partitions of all these topics.
    ///
    /// @throws Refused with `UNKNOWN_TOPIC_OR_PARTITION` if a topic does not exist
    public List<TopicPartition> allPartitions(Collection<String> names) {
        return partitions(names).await().all().values().stream().flatMap(List::stream).toList();
    }

    /// Creates a topic, and returns its id, size and settings.
    public CreateTopicsResponse.Topic create(TopicSpec topic, boolean validateOnly) {
        return create(topic.row(), validateOnly);
    }

    /// Creates a topic with all the options of the protocol, such as replica assignments.
    public CreateTopicsResponse.Topic create(CreateTopicsRequest.Topic topic, boolean validateOnly) {
        return create(Map.of(topic.name(), topic), validateOnly).await().get(topic.name());
    }

    /// Creates topics in one request. The controller rejects all of them if they are too large together.
    public BulkCall<String, CreateTopicsResponse.Topic> create(
            Map<String, CreateTopicsRequest.Topic> topics, boolean validateOnly) {
        return BulkCall.toAnyBroker(links, topics.keySet(), some -> {
            var request = CreateTopicsRequest.DEFAULT.withTopics(some.stream().map(topics::get).toList())
                    .withTimeoutMs(timeoutMs).withValidateOnly(validateOnly);
            var answer = links.askAny(request, CreateTopicsResponse.class);
            return Row.all(answer.topics(), answer.throttleTimeMs());
        }, row -> row.topic.name()).map((name, row) -> {
            row.check(name, row.topic.errorCode(), row.topic.errorMessage());
            return row.topic;
        });
    }

    /// The number of partitions that a topic is to have.
    ///
    /// @param assignments the brokers of each new partition, or null to let the cluster choose
    public record Growth(int count, List<List<Integer>> assignments) {
        private CreatePartitionsRequest.Topic row(String name) {
            return CreatePartitionsRequest.Topic.DEFAULT.withName(name).withCount(count)
                    .withAssignments(assignments == null ? null
                            : assignments.stream().map(CreatePartitionsRequest.Assignment::new).toList());
        }
    }

    /// Adds partitions until the topic has `count` of them.
    ///
    /// @param assignments see [Growth]
    public void createPartitions(String topic, int count, List<List<Integer>> assignments) {
        createPartitions(Map.of(topic, new Growth(count, assignments)), false).await().get(topic);
    }

    public BulkCall<String, Void> createPartitions(Map<String, Growth> topics, boolean validateOnly) {
        return BulkCall.toAnyBroker(links, topics.keySet(), some -> {
            var request = CreatePartitionsRequest.DEFAULT.withTimeoutMs(timeoutMs).withValidateOnly(validateOnly)
                    .withTopics(some.stream().map(name -> topics.get(name).row(name)).toList());
            var answer = links.askAny(request, CreatePartitionsResponse.class);
            return Row.all(answer.results(), answer.throttleTimeMs());
        }, row -> row.topic.name()).limitedTo(BulkCall.RECORDS_MAX, name -> topics.get(name).count)
                .checkedBy((name, row) -> row.check(name, row.topic.errorCode(), row.topic.errorMessage()));
    }

    public void delete(String name) {
        delete(List.of(name)).await().get(name);
    }

    public BulkCall<String, Void> delete(Collection<String> names) {
        return delete(names, DeleteTopicsRequest.Topic.DEFAULT::withName, DeleteTopicsResponse.Topic::name, false);
    }

    /// Deletes topics for a tool, and blocks. The controller may put some off, which are then sent again.
    public KeyedResults<String, Void> deleteAll(Collection<String> names) {
        return delete(names).retriedWhileThrottled().await();
    }

    public <K> BulkCall<K, Void> deleteByIds(Collection<K> topics, Function<K, Uuid> idOf) {
        var byId = new HashMap<Uuid, K>();
        topics.forEach(each -> byId.put(idOf.apply(each), each));
        return delete(topics, each -> new DeleteTopicsRequest.Topic(null, idOf.apply(each)),
                gone -> byId.get(gone.topicId()), false);
    }

    /// @param isPurge true to pass by the [TopicTrash]
    <K> BulkCall<K, Void> delete(Collection<K> topics, Function<K, DeleteTopicsRequest.Topic> rowOf,
            Function<DeleteTopicsResponse.Topic, K> keyOf, boolean isPurge) {
        return BulkCall.toAnyBroker(links, topics, some -> {
            List<DeleteTopicsRequest.Topic> rows = some.stream().map(rowOf).toList();
            var request = DeleteTopicsRequest.DEFAULT.withTopics(rows).withTimeoutMs(timeoutMs).withPurge(isPurge)
                    .withTopicNames(rows.stream().map(each -> each.name()).filter(Objects::nonNull).toList());
            var answer = links.askAny(request, DeleteTopicsResponse.class);
            return Row.all(answer.responses(), answer.throttleTimeMs());
        }, row -> keyOf.apply(row.topic)).limitedTo(BulkCall.RECORDS_MAX, _ -> 1)
                .checkedBy((key, row) -> row.check(key, row.topic.errorCode(), row.topic.errorMessage()));
    }
}
