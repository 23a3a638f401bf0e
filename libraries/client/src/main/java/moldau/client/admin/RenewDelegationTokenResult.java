package moldau.client.admin;

import moldau.client.common.KafkaFuture;

/// The result of [Admin#renewDelegationToken].
public class RenewDelegationTokenResult {
    private final KafkaFuture<Long> future;

    RenewDelegationTokenResult(KafkaFuture<Long> future) {
        this.future = future;
    }

    public KafkaFuture<Long> expiryTimestamp() {
        return future;
    }
}
