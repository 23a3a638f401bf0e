package moldau.client.admin;

import java.util.Map;
import moldau.client.TopicPartition;
import moldau.client.common.KafkaFuture;

/// What became of offsets that were to be committed for a group.
public class AlterConsumerGroupOffsetsResult {
    private final Map<TopicPartition, KafkaFuture<Void>> futures;

    AlterConsumerGroupOffsetsResult(Map<TopicPartition, KafkaFuture<Void>> futures) {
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
