package moldau.client.admin;

import java.util.Map;
import java.util.Optional;
import moldau.client.TopicPartition;
import moldau.client.common.KafkaFuture;

/// The result of [Admin#listOffsets].
public class ListOffsetsResult {
    private final Map<TopicPartition, KafkaFuture<ListOffsetsResultInfo>> futures;

    public ListOffsetsResult(Map<TopicPartition, KafkaFuture<ListOffsetsResultInfo>> futures) {
        this.futures = futures;
    }

    /// The result for one partition.
    ///
    /// @param offset -1 if no record matches
    public record ListOffsetsResultInfo(long offset, long timestamp, Optional<Integer> leaderEpoch) {}

    /// Returns the result of one partition.
    ///
    /// @throws IllegalArgumentException if the partition was not in the request
    public KafkaFuture<ListOffsetsResultInfo> partitionResult(TopicPartition partition) {
        return Answers.asked(futures, partition);
    }

    public KafkaFuture<Map<TopicPartition, ListOffsetsResultInfo>> all() {
        return Answers.together(futures);
    }
}
