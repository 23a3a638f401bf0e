package moldau.client.admin;

import moldau.client.common.KafkaFuture;

/// The result of [Admin#describeMetadataQuorum].
public class DescribeMetadataQuorumResult {
    private final KafkaFuture<QuorumInfo> future;

    DescribeMetadataQuorumResult(KafkaFuture<QuorumInfo> future) {
        this.future = future;
    }

    public KafkaFuture<QuorumInfo> quorumInfo() {
        return future;
    }
}
