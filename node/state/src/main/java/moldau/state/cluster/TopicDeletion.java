package moldau.state.cluster;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.state.Decision;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.DeleteTopicsRequest;
import moldau.wire.message.DeleteTopicsResponse;
import moldau.wire.record.MetadataRecord;
import moldau.wire.record.RemoveTopicRecord;

/// DeleteTopics, by name or by id.
final class TopicDeletion {
    private final Scene scene;
    private final Vetting vetting;
    private final List<MetadataRecord> records = new ArrayList<>();
    private final Map<String, Integer> namesAsked = new HashMap<>();
    private final Map<Uuid, Integer> idsAsked = new HashMap<>();
    private final Set<Uuid> idsOfNames = new HashSet<>();
    private final long wallMs;
    private boolean isPurge;
    private int keptPartitions;

    TopicDeletion(Scene scene, Vetting vetting, long wallMs) {
        this.wallMs = wallMs;
        this.scene = scene;
        this.vetting = vetting;
    }

    Decision<MetadataRecord, DeleteTopicsResponse> decide(DeleteTopicsRequest request) {
        isPurge = request.purge();
        var asked = new ArrayList<DeleteTopicsRequest.Topic>(request.topics());
        for (String name : request.topicNames()) {
            asked.add(DeleteTopicsRequest.Topic.DEFAULT.withName(name));
        }
        for (var topic : asked) count(topic);
        var results = new ArrayList<DeleteTopicsResponse.Topic>(asked.size());
        for (var topic : asked) {
            DeleteTopicsResponse.Topic result = delete(topic);
            if (result != null) results.add(result);
        }
        var response = DeleteTopicsResponse.DEFAULT.withResponses(results);
        return records.isEmpty() ? Decision.answer(response) : Decision.of(records, response);
    }

    private void count(DeleteTopicsRequest.Topic topic) {
        if (!topic.topicId().isZero()) idsAsked.merge(topic.topicId(), 1, Integer::sum);
        if (topic.name() == null) return;
        namesAsked.merge(topic.name(), 1, Integer::sum);
        TopicImage known = scene.image().topic(topic.name());
        if (known != null) idsOfNames.add(known.id());
    }

    /// @return null if the same topic has been answered before
    private DeleteTopicsResponse.Topic delete(DeleteTopicsRequest.Topic topic) {
        boolean byId = !topic.topicId().isZero();
        if (byId && topic.name() != null) {
            return result(topic, Errors.INVALID_REQUEST,
                    "Give the name or the id of a topic, not both.");
        }
        if (byId) return deleteById(topic);
        if (topic.name() == null) {
            return result(topic, Errors.INVALID_REQUEST,
                    "Give the name or the id of a topic.");
        }
        Integer count = namesAsked.remove(topic.name());
        if (count == null) return null;
        if (count > 1) return result(topic, Errors.INVALID_REQUEST, "The request names this topic twice.");
        if (!scene.rules().isTopicDeletionEnabled()) {
            return result(topic, Errors.TOPIC_DELETION_DISABLED, null);
        }
        TopicImage known = scene.image().topic(topic.name());
        if (known == null) return result(topic, Errors.UNKNOWN_TOPIC_OR_PARTITION, null);
        if (idsAsked.containsKey(known.id())) {
            return result(topic, Errors.INVALID_REQUEST, "The request has this topic both by name and by id.");
        }
        return delete(known);
    }

    private DeleteTopicsResponse.Topic deleteById(DeleteTopicsRequest.Topic topic) {
        Integer count = idsAsked.get(topic.topicId());
        if (count < 0) return null;
        idsAsked.put(topic.topicId(), -1);
        if (count > 1) return result(topic, Errors.INVALID_REQUEST, "The request has this topic id twice.");
        if (!scene.rules().isTopicDeletionEnabled()) {
            return result(topic, Errors.TOPIC_DELETION_DISABLED, null);
        }
        TopicImage known = scene.image().topic(topic.topicId());
        if (isPurge && KeptTopics.get(scene.image(), topic.topicId()) instanceof KeptTopic kept) {
            KeptTopics.remove(scene.image(), kept.id(), records);
            return DeleteTopicsResponse.Topic.DEFAULT.withName(kept.name()).withTopicId(kept.id());
        }
        if (known == null) return result(topic, Errors.UNKNOWN_TOPIC_ID, null);
        if (idsOfNames.contains(known.id())) {
            return result(topic, Errors.INVALID_REQUEST, "The request has this topic both by name and by id.");
        }
        return delete(known);
    }

    private DeleteTopicsResponse.Topic delete(TopicImage topic) {
        long keepMs = isPurge ? 0 : TopicKeeping.keepMs(scene, topic);
        Problem problem = keepMs > 0 ? checkRoomToKeep(topic) : Problem.NONE;
        if (problem.isNone()) problem = vetting.vet(new Vetting.OfPartitions(topic.partitionCount()));
        if (problem.isNone()) {
            if (keepMs > 0) {
                keptPartitions += topic.partitionCount();
                TopicKeeping.keep(scene.image(), topic, wallMs, keepMs, records);
            }
            records.add(RemoveTopicRecord.DEFAULT.withTopicId(topic.id()));
            OwnSettings.forget(scene.image(), topic, records);
        }
        return DeleteTopicsResponse.Topic.DEFAULT
                .withName(topic.name())
                .withTopicId(topic.id())
                .withErrorCode(problem.code())
                .withErrorMessage(problem.message());
    }

    /// A deletion and an undelete are each one batch of the metadata log, which has a limit.
    private Problem checkRoomToKeep(TopicImage topic) {
        int max = TopicCreation.PARTITIONS_PER_REQUEST_MAX;
        if (topic.partitionCount() > max) {
            return new Problem(Errors.POLICY_VIOLATION, "A topic with more than " + max + " partitions cannot be kept"
                    + " for undelete. Delete it for good with `moldau topic delete --purge`.");
        }
        // Admin clients send the topics that get this error again.
        boolean fits = keptPartitions + topic.partitionCount() <= max && records.size() < Batches.RECORDS_MAX / 2;
        return fits ? Problem.NONE : new Problem(Errors.THROTTLING_QUOTA_EXCEEDED,
                "Too many topics or partitions in one request. Delete this topic with the next request.");
    }

    private static DeleteTopicsResponse.Topic result(
            DeleteTopicsRequest.Topic topic, short code, String message) {
        return DeleteTopicsResponse.Topic.DEFAULT
                .withName(topic.name())
                .withTopicId(topic.topicId())
                .withErrorCode(code)
                .withErrorMessage(message != null ? message : Errors.message(code));
    }
}
