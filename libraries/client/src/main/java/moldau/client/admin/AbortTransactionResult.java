package moldau.client.admin;

import moldau.client.common.KafkaFuture;

/// The result of [Admin#abortTransaction].
public class AbortTransactionResult {
    private final KafkaFuture<Void> future;

    AbortTransactionResult(KafkaFuture<Void> future) {
        this.future = future;
    }

    public KafkaFuture<Void> all() {
        return future;
    }
}
