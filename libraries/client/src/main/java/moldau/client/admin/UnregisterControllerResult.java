package moldau.client.admin;

import moldau.client.common.KafkaFuture;

/// Whether a controller has been struck off.
public class UnregisterControllerResult {
    private final KafkaFuture<Void> future;

    UnregisterControllerResult(KafkaFuture<Void> future) {
        this.future = future;
    }

    public KafkaFuture<Void> all() {
        return future;
    }
}
