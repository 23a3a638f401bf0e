package moldau.client.admin;

import java.util.Map;
import moldau.client.TopicPartition;
import moldau.client.common.KafkaFuture;
import moldau.client.consumer.OffsetAndMetadata;

/// What each streams group has committed.
public class ListStreamsGroupOffsetsResult {
    private final Map<String, KafkaFuture<Map<TopicPartition, OffsetAndMetadata>>> futures;

    ListStreamsGroupOffsetsResult(Map<String, KafkaFuture<Map<TopicPartition, OffsetAndMetadata>>> futures) {
        this.futures = futures;
    }

    /// @throws IllegalArgumentException if it was not asked for
    public KafkaFuture<Map<TopicPartition, OffsetAndMetadata>> partitionsToOffsetAndMetadata(String groupId) {
        return Answers.asked(futures, groupId);
    }

    public KafkaFuture<Map<String, Map<TopicPartition, OffsetAndMetadata>>> all() {
        return Answers.together(futures);
    }
}
