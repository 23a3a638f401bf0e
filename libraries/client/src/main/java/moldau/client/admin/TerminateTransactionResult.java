package moldau.client.admin;

import moldau.client.common.KafkaFuture;

/// The result of [Admin#forceTerminateTransaction].
public class TerminateTransactionResult {
    private final KafkaFuture<Void> future;

    TerminateTransactionResult(KafkaFuture<Void> future) {
        this.future = future;
    }

    public KafkaFuture<Void> result() {
        return future;
    }
}
