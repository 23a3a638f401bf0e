package moldau.client.admin;

import moldau.client.common.KafkaFuture;
import moldau.client.common.security.token.delegation.DelegationToken;

/// The result of [Admin#createDelegationToken].
public class CreateDelegationTokenResult {
    private final KafkaFuture<DelegationToken> future;

    CreateDelegationTokenResult(KafkaFuture<DelegationToken> future) {
        this.future = future;
    }

    public KafkaFuture<DelegationToken> delegationToken() {
        return future;
    }
}
