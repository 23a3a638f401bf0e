package moldau.broker.coordinator;

import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.TopicImage;
import moldau.wire.Errors;
import moldau.wire.message.AddPartitionsToTxnRequest;
import moldau.wire.message.AddPartitionsToTxnResponse;

/// Partitions that do not exist, in a wish to add some to a transaction: then none is added (behaviour 73).
final class Unknown {
    private Unknown() {}

    /// @return null if all of them exist
    static AddPartitionsToTxnResponse.Transaction refusal(
            AddPartitionsToTxnRequest.Transaction asked, ClusterImage image) {
        boolean all = asked.topics().stream().allMatch(topic ->
                topic.partitions().stream().allMatch(each -> exists(image, topic.name(), each)));
        if (all) return null;
        return new AddPartitionsToTxnResponse.Transaction(asked.transactionalId(), asked.topics().stream()
                .map(topic -> new AddPartitionsToTxnResponse.Topic(topic.name(), topic.partitions().stream()
                        .map(each -> new AddPartitionsToTxnResponse.ResultsByPartition(each,
                                exists(image, topic.name(), each)
                                        ? Errors.OPERATION_NOT_ATTEMPTED : Errors.UNKNOWN_TOPIC_OR_PARTITION))
                        .toList()))
                .toList());
    }

    private static boolean exists(ClusterImage image, String topic, int partition) {
        TopicImage known = image.topic(topic);
        return known != null && partition >= 0 && known.partition(partition) != null;
    }
}
