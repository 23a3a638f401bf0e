package moldau.client.admin;

import java.util.List;
import moldau.client.common.KafkaFuture;
import moldau.client.common.security.token.delegation.DelegationToken;

/// The result of [Admin#describeDelegationToken].
public class DescribeDelegationTokenResult {
    private final KafkaFuture<List<DelegationToken>> future;

    DescribeDelegationTokenResult(KafkaFuture<List<DelegationToken>> future) {
        this.future = future;
    }

    public KafkaFuture<List<DelegationToken>> delegationTokens() {
        return future;
    }
}
