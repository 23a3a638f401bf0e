package moldau.client.admin;

import moldau.client.common.KafkaFuture;
import moldau.client.common.security.token.delegation.DelegationToken;

/// A new token.
public class CreateDelegationTokenResult {
    private final KafkaFuture<DelegationToken> future;

    CreateDelegationTokenResult(KafkaFuture<DelegationToken> future) {
        this.future = future;
    }

    public KafkaFuture<DelegationToken> delegationToken() {
        return future;
    }
}
