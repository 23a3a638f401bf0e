package moldau.client.admin;

import moldau.client.common.KafkaFuture;

/// Whether a controller has become a voter.
public class AddRaftVoterResult {
    private final KafkaFuture<Void> future;

    AddRaftVoterResult(KafkaFuture<Void> future) {
        this.future = future;
    }

    public KafkaFuture<Void> all() {
        return future;
    }
}
