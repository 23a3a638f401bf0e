package moldau.client.admin;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import moldau.client.TopicPartition;
import moldau.client.admin.ListOffsetsResult.ListOffsetsResultInfo;
import moldau.client.common.TopicCollection;
import moldau.client.common.Uuid;
import moldau.client.common.errors.ApiException;
import moldau.client.common.errors.Translation;
import moldau.client.common.errors.UnsupportedVersionException;
import moldau.client.engine.admin.AdminTopics;
import moldau.client.engine.admin.BulkCall;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.wire.Errors;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.CreateTopicsResponse;

/// The calls of [Admin] about topics and their offsets.
final class TopicCalls {
    private final ClusterAdmin engine;
    private final CallRunner runner;

    TopicCalls(ClusterAdmin engine, CallRunner runner) {
        this.engine = engine;
        this.runner = runner;
    }

    CreateTopicsResult createTopics(Collection<NewTopic> newTopics, CreateTopicsOptions options) {
        var wanted = new LinkedHashMap<String, CreateTopicsRequest.Topic>();
        for (NewTopic each : newTopics) wanted.putIfAbsent(each.name(), row(each));
        return new CreateTopicsResult(runner.bulk(options,
                bulk(options).create(wanted, options.shouldValidateOnly()).map((_, made) -> made(made))));
    }

    private static CreateTopicsResult.TopicMetadataAndConfig made(CreateTopicsResponse.Topic made) {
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

    private AdminTopics bulk(AbstractOptions<?> options) {
        return engine.topics().within(timeoutMs(options));
    }

    private int timeoutMs(AbstractOptions<?> options) {
        return Objects.requireNonNullElse(options.timeoutMs(), (int) engine.timeoutMs());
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
            return DeleteTopicsResult.ofTopicNames(runner.bulk(options, bulk(options).delete(byName.topicNames())));
        }
        return DeleteTopicsResult.ofTopicIds(runner.bulk(options,
                bulk(options).deleteByIds(((TopicCollection.TopicIdCollection) topics).topicIds(), TopicViews::uuid)));
    }

    ListTopicsResult listTopics(ListTopicsOptions options) {
        return new ListTopicsResult(runner.later(options, () -> {
            var found = new TreeMap<String, TopicListing>();
            for (var each : engine.topics().list()) {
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
        // A broker takes the zero id for a missing one, and rejects the whole request.
        return DescribeTopicsResult.ofTopicIds(runner.bulk(options, BulkCall.of(engine.links(), ids,
                some -> TopicViews.byIds(engine, some, withOperations)).splitBy(Uuid.ZERO_UUID::equals)));
    }

    CreatePartitionsResult createPartitions(
            Map<String, NewPartitions> newPartitions, CreatePartitionsOptions options) {
        var wanted = new LinkedHashMap<String, AdminTopics.Growth>();
        newPartitions.forEach((name, it) ->
                wanted.put(name, new AdminTopics.Growth(it.totalCount(), it.assignments())));
        return new CreatePartitionsResult(
                runner.bulk(options, bulk(options).createPartitions(wanted, options.validateOnly())));
    }

    DeleteRecordsResult deleteRecords(
            Map<TopicPartition, RecordsToDelete> recordsToDelete, DeleteRecordsOptions options) {
        var before = new TreeMap<TopicPartition, Long>();
        recordsToDelete.forEach((partition, records) -> before.put(partition, records.beforeOffset()));
        var call = engine.offsets().within(timeoutMs(options)).deleteRecords(before);
        return new DeleteRecordsResult(runner.bulk(options, call.map((_, start) -> new DeletedRecords(start))));
    }

    ListOffsetsResult listOffsets(
            Map<TopicPartition, OffsetSpec> topicPartitionOffsets, ListOffsetsOptions options) {
        var wanted = new LinkedHashMap<TopicPartition, Long>();
        topicPartitionOffsets.forEach((partition, spec) -> wanted.put(partition, spec.timestamp()));
        var call = engine.offsets().within(timeoutMs(options))
                .list(wanted.keySet(), wanted::get, options.isolationLevel().id());
        return new ListOffsetsResult(runner.bulk(options, call.map((_, it) -> new ListOffsetsResultInfo(
                it.offset(), it.timestampMs(), Optional.of(it.leaderEpoch()).filter(epoch -> epoch >= 0)))));
    }
}
