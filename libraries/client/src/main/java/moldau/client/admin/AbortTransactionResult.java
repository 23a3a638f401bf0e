package moldau.client.admin;

import moldau.client.common.KafkaFuture;

/// Whether a transaction was ended.
public class AbortTransactionResult {
    private final KafkaFuture<Void> future;

    AbortTransactionResult(KafkaFuture<Void> future) {
        this.future = future;
    }

    public KafkaFuture<Void> all() {
        return future;
    }
}
