package moldau.broker.coordinator;

import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.KeptTopics;
import moldau.state.cluster.TopicImage;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.AddPartitionsToTxnRequest;
import moldau.wire.message.AddPartitionsToTxnResponse;

/// Refuses to add partitions to a transaction if one of them does not exist, or if its leader has missed the deletion
/// of its topic. None of the partitions is added then.
final class AddPartitionsCheck {
    private AddPartitionsCheck() {}

    /// @return null if all of them may be added
    static AddPartitionsToTxnResponse.Transaction refusal(
            AddPartitionsToTxnRequest.Transaction asked, ClusterImage image) {
        boolean all = asked.topics().stream().allMatch(topic ->
                topic.partitions().stream().allMatch(each -> error(image, topic, each) == Errors.NONE));
        if (all) return null;
        return new AddPartitionsToTxnResponse.Transaction(asked.transactionalId(), asked.topics().stream()
                .map(topic -> new AddPartitionsToTxnResponse.Topic(topic.name(), topic.partitions().stream()
                        .map(each -> result(each, error(image, topic, each))).toList()))
                .toList());
    }

    private static AddPartitionsToTxnResponse.ResultsByPartition result(int partition, short error) {
        return new AddPartitionsToTxnResponse.ResultsByPartition(partition,
                error == Errors.NONE ? Errors.OPERATION_NOT_ATTEMPTED : error);
    }

/// A leader that has missed a deletion would add the records to the transaction that was open at the deletion, and
    /// after an undelete they would get its outcome (I36). The coordinator has seen the deletion by then, because it
    /// completes that transaction only when the outcome is stored ([MissedMarkers]).
    private static short error(ClusterImage image, AddPartitionsToTxnRequest.Topic asked, int index) {
        TopicImage topic = image.topic(asked.name());
        if (topic == null || index < 0 || topic.partition(index) == null) return Errors.UNKNOWN_TOPIC_OR_PARTITION;
        if (asked.topicId().equals(Uuid.ZERO)) return Errors.NONE;
        boolean hasMissedDeletion = !asked.topicId().equals(topic.id())
                || asked.leaderEpoch() < topic.partition(index).leaderEpoch()
                        && KeptTopics.hasOutcomes(image, topic.id());
        return hasMissedDeletion ? Errors.NOT_LEADER_OR_FOLLOWER : Errors.NONE;
    }
}
