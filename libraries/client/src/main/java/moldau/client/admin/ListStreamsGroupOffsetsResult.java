package moldau.client.admin;

import java.util.Map;
import moldau.client.TopicPartition;
import moldau.client.common.KafkaFuture;
import moldau.client.consumer.OffsetAndMetadata;

/// The result of [Admin#listStreamsGroupOffsets].
public class ListStreamsGroupOffsetsResult {
    private final Map<String, KafkaFuture<Map<TopicPartition, OffsetAndMetadata>>> futures;

    ListStreamsGroupOffsetsResult(Map<String, KafkaFuture<Map<TopicPartition, OffsetAndMetadata>>> futures) {
        this.futures = futures;
    }

    /// Returns the offsets of one group.
    ///
    /// @throws IllegalArgumentException if the group was not in the request
    public KafkaFuture<Map<TopicPartition, OffsetAndMetadata>> partitionsToOffsetAndMetadata(String groupId) {
        return Answers.asked(futures, groupId);
    }

    public KafkaFuture<Map<String, Map<TopicPartition, OffsetAndMetadata>>> all() {
        return Answers.together(futures);
    }
}
