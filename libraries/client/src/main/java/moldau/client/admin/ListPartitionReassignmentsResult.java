package moldau.client.admin;

import java.util.Map;
import moldau.client.TopicPartition;
import moldau.client.common.KafkaFuture;

/// The result of [Admin#listPartitionReassignments].
public class ListPartitionReassignmentsResult {
    private final KafkaFuture<Map<TopicPartition, PartitionReassignment>> future;

    ListPartitionReassignmentsResult(KafkaFuture<Map<TopicPartition, PartitionReassignment>> future) {
        this.future = future;
    }

    public KafkaFuture<Map<TopicPartition, PartitionReassignment>> reassignments() {
        return future;
    }
}
