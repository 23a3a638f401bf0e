package moldau.client.admin;

import java.util.List;
import moldau.client.common.KafkaFuture;
import moldau.client.common.security.token.delegation.DelegationToken;

/// The tokens that were asked for.
public class DescribeDelegationTokenResult {
    private final KafkaFuture<List<DelegationToken>> future;

    DescribeDelegationTokenResult(KafkaFuture<List<DelegationToken>> future) {
        this.future = future;
    }

    public KafkaFuture<List<DelegationToken>> delegationTokens() {
        return future;
    }
}
