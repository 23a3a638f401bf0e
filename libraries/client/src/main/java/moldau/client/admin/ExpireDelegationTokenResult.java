package moldau.client.admin;

import moldau.client.common.KafkaFuture;

/// The result of [Admin#expireDelegationToken].
public class ExpireDelegationTokenResult {
    private final KafkaFuture<Long> future;

    ExpireDelegationTokenResult(KafkaFuture<Long> future) {
        this.future = future;
    }

    public KafkaFuture<Long> expiryTimestamp() {
        return future;
    }
}
