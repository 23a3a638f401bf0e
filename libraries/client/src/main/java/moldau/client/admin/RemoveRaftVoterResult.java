package moldau.client.admin;

import moldau.client.common.KafkaFuture;

/// The result of [Admin#removeRaftVoter].
public class RemoveRaftVoterResult {
    private final KafkaFuture<Void> future;

    RemoveRaftVoterResult(KafkaFuture<Void> future) {
        this.future = future;
    }

    public KafkaFuture<Void> all() {
        return future;
    }
}
