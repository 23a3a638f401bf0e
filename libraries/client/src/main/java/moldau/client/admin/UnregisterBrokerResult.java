package moldau.client.admin;

import moldau.client.common.KafkaFuture;

/// Whether a broker has been struck off.
public class UnregisterBrokerResult {
    private final KafkaFuture<Void> future;

    UnregisterBrokerResult(KafkaFuture<Void> future) {
        this.future = future;
    }

    public KafkaFuture<Void> all() {
        return future;
    }
}
