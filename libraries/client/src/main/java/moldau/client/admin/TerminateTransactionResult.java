package moldau.client.admin;

import moldau.client.common.KafkaFuture;

/// Whether what a producer had open was ended.
public class TerminateTransactionResult {
    private final KafkaFuture<Void> future;

    TerminateTransactionResult(KafkaFuture<Void> future) {
        this.future = future;
    }

    public KafkaFuture<Void> result() {
        return future;
    }
}
