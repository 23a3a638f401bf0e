package moldau.broker.audit;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import moldau.base.audit.AuditEntry.Activity;
import moldau.base.audit.Resource;
import moldau.broker.audit.Change.Results;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigResource;
import moldau.state.cluster.KeptTopic;
import moldau.state.cluster.KeptTopics;
import moldau.state.cluster.TopicImage;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.CreatePartitionsRequest;
import moldau.wire.message.CreatePartitionsResponse;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.CreateTopicsResponse;
import moldau.wire.message.DeleteRecordsRequest;
import moldau.wire.message.DeleteRecordsResponse;
import moldau.wire.message.DeleteTopicsRequest;
import moldau.wire.message.DeleteTopicsResponse;
import moldau.wire.message.WriteTxnMarkersRequest;
import moldau.wire.message.WriteTxnMarkersResponse;

/// Describes the changes of topics and of their records.
final class TopicChanges {
    static final String RESTORE = "Restore";

    private TopicChanges() {}

    /// Returns the id itself if neither a topic nor a deleted topic has it.
    static String name(Uuid id, ClusterImage image) {
        if (image.topic(id) instanceof TopicImage topic) return topic.name();
        return KeptTopics.get(image, id) instanceof KeptTopic kept ? kept.name() : id.toString();
    }

    static List<Change> of(CreateTopicsRequest question, CreateTopicsResponse answer) {
        var results = Results.of(answer.topics(), it -> it.name(), it -> it.errorCode());
        return question.topics().stream().map(topic -> {
            var details = new LinkedHashMap<String, String>();
            if (!topic.undeleteId().equals(Uuid.ZERO)) details.put("undelete", topic.undeleteId().toString());
            if (topic.numPartitions() > 0) details.put("partitions", Integer.toString(topic.numPartitions()));
            if (topic.replicationFactor() > 0) details.put("replicas", Short.toString(topic.replicationFactor()));
            for (var each : topic.configs()) {
                details.put(each.name(), ConfigChanges.shown(ConfigResource.TOPIC, each.name(), each.value()));
            }
            return new Change(Activity.CREATE, Resource.topic(topic.name()).with(details), results.get(topic.name()));
        }).toList();
    }

    static List<Change> of(DeleteTopicsRequest question, DeleteTopicsResponse answer, ClusterImage image) {
        var results = new Results(Errors.NONE);
        var names = new LinkedHashMap<Uuid, String>();
        for (var each : answer.responses()) {
            results.put(each.name(), each.errorCode());
            results.put(each.topicId(), each.errorCode());
            if (each.name() != null && !each.name().isEmpty()) names.put(each.topicId(), each.name());
        }
        var asked = new ArrayList<>(question.topics());
        for (String each : question.topicNames()) asked.add(new DeleteTopicsRequest.Topic(each, Uuid.ZERO));
        return asked.stream().map(it -> {
            Resource topic = it.name() != null ? Resource.topic(it.name())
                    : Resource.topic(names.getOrDefault(it.topicId(), name(it.topicId(), image)))
                            .with("id", it.topicId());
            return new Change(Activity.DELETE, question.purge() ? topic.with("purge", true) : topic,
                    results.get(it.name() != null ? it.name() : it.topicId()));
        }).toList();
    }

    static List<Change> of(CreatePartitionsRequest question, CreatePartitionsResponse answer) {
        var results = Results.of(answer.results(), it -> it.name(), it -> it.errorCode());
        return question.topics().stream().map(it -> new Change(Activity.UPDATE,
                Resource.topic(it.name()).with("partitions", it.count()), results.get(it.name()))).toList();
    }

    static List<Change> of(DeleteRecordsRequest question, DeleteRecordsResponse answer) {
        var results = new Results(Errors.NONE);
        for (var topic : answer.topics()) {
            for (var each : topic.partitions()) results.put(topic.name(), each.partitionIndex(), each.errorCode());
        }
        var all = new Change.Partitions(Activity.DELETE, "before");
        for (var topic : question.topics()) {
            for (var each : topic.partitions()) {
                all.add(Resource.topic(topic.name()), each.partitionIndex() + ":" + each.offset(),
                        results.get(topic.name(), each.partitionIndex()));
            }
        }
        return all.changes();
    }

    static List<Change> of(WriteTxnMarkersRequest question, WriteTxnMarkersResponse answer, ClusterImage image) {
        var results = new Results(Errors.NONE);
        for (var marker : answer.markers()) {
            for (var topic : marker.topics()) {
                for (var each : topic.partitions()) results.put(topic.name(), each.partitionIndex(), each.errorCode());
            }
        }
        var all = new Change.Partitions(Activity.UPDATE, "partitions");
        for (var marker : question.markers()) {
            for (var topic : marker.topics()) {
                Resource about = Resource.topic(topic.name()).with("producer", marker.producerId())
                        .with("transaction", marker.transactionResult() ? "commit" : "abort");
                for (int each : topic.partitionIndexes()) all.add(about, each, results.get(topic.name(), each));
            }
        }
        // A restore sends a partition in many pieces. Its outcome is that of the last piece, or of one that fails.
        for (int i = 0; i < question.restores().size(); i++) {
            WriteTxnMarkersRequest.Restore piece = question.restores().get(i);
            short error = i < answer.restored().size() ? answer.restored().get(i).errorCode() : Change.UNANSWERED;
            if (!piece.isLast() && error == Errors.NONE) continue;
            all.add(Resource.topic(name(piece.topicId(), image)), piece.partitionIndex(), error);
        }
        return all.changes();
    }
}
