package moldau.client.admin;

import moldau.client.common.KafkaFuture;

/// The result of [Admin#unregisterBroker].
public class UnregisterBrokerResult {
    private final KafkaFuture<Void> future;

    UnregisterBrokerResult(KafkaFuture<Void> future) {
        this.future = future;
    }

    public KafkaFuture<Void> all() {
        return future;
    }
}
