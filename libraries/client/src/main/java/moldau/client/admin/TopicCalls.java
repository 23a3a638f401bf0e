package moldau.client.admin;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.common.KafkaFuture;
import moldau.client.common.TopicCollection;
import moldau.client.common.Uuid;
import moldau.client.common.errors.ApiException;
import moldau.client.common.errors.Translation;
import moldau.client.common.errors.UnsupportedVersionException;
import moldau.wire.Errors;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.CreateTopicsResponse;
import moldau.wire.message.DeleteTopicsRequest;
import moldau.wire.message.DeleteTopicsResponse;

/// The calls of [Admin] about topics and their offsets.
final class TopicCalls {
    private final moldau.client.Admin engine;
    private final CallRunner runner;

    TopicCalls(moldau.client.Admin engine, CallRunner runner) {
        this.engine = engine;
        this.runner = runner;
    }

    CreateTopicsResult createTopics(Collection<NewTopic> newTopics, CreateTopicsOptions options) {
        var wanted = new LinkedHashMap<String, CreateTopicsRequest.Topic>();
        for (NewTopic each : newTopics) wanted.putIfAbsent(each.name(), row(each));
        return new CreateTopicsResult(
                runner.together(options, wanted, topics -> create(topics, options), TopicCalls::made));
    }

    /// One topic's entry in a response, with the response's throttle time.
    private record Outcome<T>(T row, int throttleTimeMs) {}

    private static CreateTopicsResult.TopicMetadataAndConfig made(
            String name, Outcome<CreateTopicsResponse.Topic> outcome) {
        CreateTopicsResponse.Topic made = outcome.row;
        Refused.check(made.errorCode(), "topic " + name, made.errorMessage(), outcome.throttleTimeMs);
        if (made.topicConfigErrorCode() == Errors.UNSUPPORTED_VERSION) {
            return new CreateTopicsResult.TopicMetadataAndConfig(new UnsupportedVersionException(
                    "The topic was created, but brokers before Apache Kafka 2.4 do not return its configs."));
        }
        if (made.topicConfigErrorCode() != Errors.NONE) {
            return new CreateTopicsResult.TopicMetadataAndConfig((ApiException) Translation.of(
                    made.topicConfigErrorCode(),
                            "The topic was created, but the caller is not authorized to describe its configs."));
        }
        return new CreateTopicsResult.TopicMetadataAndConfig(TopicViews.uuid(made.topicId()),
                made.numPartitions(), made.replicationFactor(), ConfigViews.of(made));
    }

    private Map<String, Outcome<CreateTopicsResponse.Topic>> create(
            Map<String, CreateTopicsRequest.Topic> topics, CreateTopicsOptions options) {
        var request = CreateTopicsRequest.DEFAULT.withTopics(List.copyOf(topics.values()))
                .withTimeoutMs(timeoutMs(options)).withValidateOnly(options.shouldValidateOnly());
        var answer = engine.links().askAny(request, CreateTopicsResponse.class);
        return answer.topics().stream().collect(Collectors.toMap(
                CreateTopicsResponse.Topic::name, each -> new Outcome<>(each, answer.throttleTimeMs())));
    }

    private int timeoutMs(AbstractOptions<?> options) {
        return Objects.requireNonNullElse(options.timeoutMs(), (int) engine.links().timeoutMs());
    }

    private static CreateTopicsRequest.Topic row(NewTopic topic) {
        var assignments = new ArrayList<CreateTopicsRequest.Assignment>();
        if (topic.replicasAssignments() != null) {
            topic.replicasAssignments().forEach((partition, brokers) ->
                    assignments.add(new CreateTopicsRequest.Assignment(partition, brokers)));
        }
        var configs = new ArrayList<CreateTopicsRequest.Config>();
        if (topic.configs() != null) {
            topic.configs().forEach((name, value) -> configs.add(new CreateTopicsRequest.Config(name, value)));
        }
        return CreateTopicsRequest.Topic.DEFAULT.withName(topic.name()).withNumPartitions(topic.numPartitions())
                .withReplicationFactor(topic.replicationFactor()).withAssignments(assignments).withConfigs(configs);
    }

    DeleteTopicsResult deleteTopics(TopicCollection topics, DeleteTopicsOptions options) {
        if (topics instanceof TopicCollection.TopicNameCollection byName) {
            return DeleteTopicsResult.ofTopicNames(delete(
                    byName.topicNames(), DeleteTopicsRequest.Topic.DEFAULT::withName, gone -> gone.name(), options));
        }
        return DeleteTopicsResult.ofTopicIds(delete(((TopicCollection.TopicIdCollection) topics).topicIds(),
                id -> new DeleteTopicsRequest.Topic(null, TopicViews.uuid(id)),
                gone -> TopicViews.uuid(gone.topicId()), options));
    }

    private <K> Map<K, KafkaFuture<Void>> delete(Collection<K> topics, Function<K, DeleteTopicsRequest.Topic> row,
            Function<DeleteTopicsResponse.Topic, K> key, DeleteTopicsOptions options) {
        var wanted = new LinkedHashMap<K, DeleteTopicsRequest.Topic>();
        for (K each : topics) wanted.put(each, row.apply(each));
        return runner.together(options, wanted, some -> {
            var request = DeleteTopicsRequest.DEFAULT.withTopics(List.copyOf(some.values()))
                    .withTopicNames(some.values().stream().map(each -> each.name()).filter(Objects::nonNull).toList())
                    .withTimeoutMs(timeoutMs(options));
            var answer = engine.links().askAny(request, DeleteTopicsResponse.class);
            return answer.responses().stream()
                    .collect(Collectors.toMap(key, each -> new Outcome<>(each, answer.throttleTimeMs())));
        }, (topic, gone) -> {
            Refused.check(gone.row.errorCode(), "topic " + topic, gone.row.errorMessage(), gone.throttleTimeMs);
            return null;
        });
    }

    ListTopicsResult listTopics(ListTopicsOptions options) {
        return new ListTopicsResult(runner.later(options, () -> {
            var found = new TreeMap<String, TopicListing>();
            for (var each : engine.topics()) {
                boolean isWanted = options.shouldListInternal() || !each.isInternal();
                if (isWanted) found.put(each.name(),
                        new TopicListing(each.name(), TopicViews.uuid(each.topicId()), each.isInternal()));
            }
            return found;
        }));
    }

    DescribeTopicsResult describeTopics(TopicCollection topics, DescribeTopicsOptions options) {
        boolean withOperations = options.includeAuthorizedOperations();
        if (topics instanceof TopicCollection.TopicNameCollection byName) {
            Collection<String> names = byName.topicNames();
            return DescribeTopicsResult.ofTopicNames(runner.each(options, names,
                    () -> TopicViews.Described.of(engine, names),
                    (described, name) -> described.topic(name, withOperations)));
        }
        Collection<Uuid> ids = ((TopicCollection.TopicIdCollection) topics).topicIds();
        return DescribeTopicsResult.ofTopicIds(runner.one(options, ids, id -> {
            String name = TopicViews.named(TopicViews.names(engine, List.of(id)), id);
            return TopicViews.Described.of(engine, List.of(name)).topic(name, withOperations);
        }));
    }

    CreatePartitionsResult createPartitions(
            Map<String, NewPartitions> newPartitions, CreatePartitionsOptions options) {
        return new CreatePartitionsResult(runner.one(options, newPartitions, (topic, wanted) -> {
            engine.createPartitions(topic, wanted.totalCount(), wanted.assignments(), options.validateOnly());
            return null;
        }));
    }

    DeleteRecordsResult deleteRecords(
            Map<TopicPartition, RecordsToDelete> recordsToDelete, DeleteRecordsOptions options) {
        var before = new TreeMap<TopicPartition, Long>();
        recordsToDelete.forEach((partition, records) -> before.put(partition, records.beforeOffset()));
        var requests = new DeleteRecordsRequests(before, timeoutMs(options));
        return new DeleteRecordsResult(runner.ofLeaders(options, before.keySet(), requests));
    }

    ListOffsetsResult listOffsets(
            Map<TopicPartition, OffsetSpec> topicPartitionOffsets, ListOffsetsOptions options) {
        var wanted = new LinkedHashMap<TopicPartition, Long>();
        topicPartitionOffsets.forEach((partition, spec) -> wanted.put(partition, spec.timestamp()));
        var requests = new ListOffsetsRequests(wanted, options.isolationLevel().id(), timeoutMs(options));
        return new ListOffsetsResult(runner.ofLeaders(options, wanted.keySet(), requests));
    }
}
