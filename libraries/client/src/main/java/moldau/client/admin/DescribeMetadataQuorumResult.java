package moldau.client.admin;

import moldau.client.common.KafkaFuture;

/// Who keeps the metadata of a cluster.
public class DescribeMetadataQuorumResult {
    private final KafkaFuture<QuorumInfo> future;

    DescribeMetadataQuorumResult(KafkaFuture<QuorumInfo> future) {
        this.future = future;
    }

    public KafkaFuture<QuorumInfo> quorumInfo() {
        return future;
    }
}
