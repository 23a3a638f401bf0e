package moldau.client.admin;

import java.util.List;
import java.util.Map;
import moldau.client.TopicPartition;
import moldau.client.common.KafkaFuture;

/// The result of [Admin#describeProducers].
public class DescribeProducersResult {
    private final Map<TopicPartition, KafkaFuture<PartitionProducerState>> futures;

    DescribeProducersResult(Map<TopicPartition, KafkaFuture<PartitionProducerState>> futures) {
        this.futures = futures;
    }

    /// The producers of one partition.
    public record PartitionProducerState(List<ProducerState> activeProducers) {}

    public KafkaFuture<PartitionProducerState> partitionResult(TopicPartition partition) {
        return Answers.asked(futures, partition);
    }

    public KafkaFuture<Map<TopicPartition, PartitionProducerState>> all() {
        return Answers.together(futures);
    }
}
