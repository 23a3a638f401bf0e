package moldau.client.admin;

import java.util.Map;
import moldau.client.TopicPartition;
import moldau.client.common.KafkaFuture;

/// What became of the offsets that a share group was to be put to.
public class AlterShareGroupOffsetsResult {
    private final Map<TopicPartition, KafkaFuture<Void>> futures;

    AlterShareGroupOffsetsResult(Map<TopicPartition, KafkaFuture<Void>> futures) {
        this.futures = futures;
    }

    /// @throws IllegalArgumentException if the partition was not asked for
    public KafkaFuture<Void> partitionResult(TopicPartition partition) {
        return Answers.asked(futures, partition);
    }

    public KafkaFuture<Void> all() {
        return Answers.all(futures);
    }
}
