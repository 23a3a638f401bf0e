package moldau.client.admin;

import java.util.Map;
import moldau.client.TopicPartition;
import moldau.client.common.KafkaFuture;

/// The result of [Admin#alterStreamsGroupOffsets].
public class AlterStreamsGroupOffsetsResult {
    private final Map<TopicPartition, KafkaFuture<Void>> futures;

    AlterStreamsGroupOffsetsResult(Map<TopicPartition, KafkaFuture<Void>> futures) {
        this.futures = futures;
    }

    /// Returns the result of one partition.
    ///
    /// @throws IllegalArgumentException if the partition was not in the request
    public KafkaFuture<Void> partitionResult(TopicPartition partition) {
        return Answers.asked(futures, partition);
    }

    public KafkaFuture<Void> all() {
        return Answers.all(futures);
    }
}
