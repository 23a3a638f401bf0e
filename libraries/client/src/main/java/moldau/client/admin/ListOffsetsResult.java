package moldau.client.admin;

import java.util.Map;
import java.util.Optional;
import moldau.client.TopicPartition;
import moldau.client.common.KafkaFuture;

/// The offset found in each partition.
public class ListOffsetsResult {
    private final Map<TopicPartition, KafkaFuture<ListOffsetsResultInfo>> futures;

    public ListOffsetsResult(Map<TopicPartition, KafkaFuture<ListOffsetsResultInfo>> futures) {
        this.futures = futures;
    }

    /// @param offset -1 if there is none such
    public record ListOffsetsResultInfo(long offset, long timestamp, Optional<Integer> leaderEpoch) {}

    /// @throws IllegalArgumentException if the partition was not asked for
    public KafkaFuture<ListOffsetsResultInfo> partitionResult(TopicPartition partition) {
        return Answers.asked(futures, partition);
    }

    public KafkaFuture<Map<TopicPartition, ListOffsetsResultInfo>> all() {
        return Answers.together(futures);
    }
}
