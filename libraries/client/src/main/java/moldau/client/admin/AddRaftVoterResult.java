package moldau.client.admin;

import moldau.client.common.KafkaFuture;

/// The result of [Admin#addRaftVoter].
public class AddRaftVoterResult {
    private final KafkaFuture<Void> future;

    AddRaftVoterResult(KafkaFuture<Void> future) {
        this.future = future;
    }

    public KafkaFuture<Void> all() {
        return future;
    }
}
