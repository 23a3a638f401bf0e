package moldau.client.admin;

import java.util.Map;
import moldau.client.common.KafkaFuture;
import moldau.client.common.TopicPartitionReplica;

/// In which directory each replica is.
public class DescribeReplicaLogDirsResult {
    private final Map<TopicPartitionReplica, KafkaFuture<ReplicaLogDirInfo>> futures;

    DescribeReplicaLogDirsResult(Map<TopicPartitionReplica, KafkaFuture<ReplicaLogDirInfo>> futures) {
        this.futures = futures;
    }

    public Map<TopicPartitionReplica, KafkaFuture<ReplicaLogDirInfo>> values() {
        return futures;
    }

    public KafkaFuture<Map<TopicPartitionReplica, ReplicaLogDirInfo>> all() {
        return Answers.together(futures);
    }

    /// Where a replica is and where it is being moved to: null, with the lag -1, for what there is not.
    public record ReplicaLogDirInfo(String getCurrentReplicaLogDir, long getCurrentReplicaOffsetLag,
            String getFutureReplicaLogDir, long getFutureReplicaOffsetLag) {}
}
