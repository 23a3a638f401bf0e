package moldau.client.admin;

import moldau.client.common.KafkaFuture;

/// The result of [Admin#unregisterController].
public class UnregisterControllerResult {
    private final KafkaFuture<Void> future;

    UnregisterControllerResult(KafkaFuture<Void> future) {
        this.future = future;
    }

    public KafkaFuture<Void> all() {
        return future;
    }
}
