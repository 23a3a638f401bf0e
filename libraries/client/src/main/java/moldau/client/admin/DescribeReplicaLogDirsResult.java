package moldau.client.admin;

import java.util.Map;
import moldau.client.common.KafkaFuture;
import moldau.client.common.TopicPartitionReplica;

/// The result of [Admin#describeReplicaLogDirs].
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

    /// The current directory of a replica, and the one that it is moving to. A directory that does not apply is null,
    /// with a lag of -1.
    public record ReplicaLogDirInfo(String getCurrentReplicaLogDir, long getCurrentReplicaOffsetLag,
            String getFutureReplicaLogDir, long getFutureReplicaOffsetLag) {}
}
