package moldau.client.engine.admin;

import java.util.List;
import moldau.client.common.security.auth.KafkaPrincipal;
import moldau.client.net.Links;
import moldau.wire.message.CreateDelegationTokenRequest;
import moldau.wire.message.CreateDelegationTokenResponse;
import moldau.wire.message.DescribeDelegationTokenRequest;
import moldau.wire.message.DescribeDelegationTokenResponse;
import moldau.wire.message.ExpireDelegationTokenRequest;
import moldau.wire.message.ExpireDelegationTokenResponse;
import moldau.wire.message.RenewDelegationTokenRequest;
import moldau.wire.message.RenewDelegationTokenResponse;

/// Creates, renews, expires and describes delegation tokens (KIP-48).
public final class AdminTokens {
    private final Links links;

    AdminTokens(Links links) {
        this.links = links;
    }

    /// @param owner null for the caller
    /// @param lifetimeMsMax -1 for the cluster's default
    public CreateDelegationTokenResponse create(
            KafkaPrincipal owner, List<KafkaPrincipal> renewers, long lifetimeMsMax) {
        var rows = renewers.stream()
                .map(each -> new CreateDelegationTokenRequest.Renewer(each.getPrincipalType(), each.getName()));
        var request = new CreateDelegationTokenRequest(owner == null ? "" : owner.getPrincipalType(),
                owner == null ? "" : owner.getName(), rows.toList(), lifetimeMsMax);
        return AdminRequest.of(links, request, CreateDelegationTokenResponse.class)
                .checked("", it -> it.errorCode(), _ -> null).await();
    }

    /// Returns the token's new time of expiry.
    public long renew(byte[] hmac, long periodMs) {
        var request = new RenewDelegationTokenRequest(hmac, periodMs);
        return AdminRequest.of(links, request, RenewDelegationTokenResponse.class)
                .checked("", it -> it.errorCode(), _ -> null).await().expiryTimestampMs();
    }

    /// Returns the token's new time of expiry.
    public long expire(byte[] hmac, long periodMs) {
        var request = new ExpireDelegationTokenRequest(hmac, periodMs);
        return AdminRequest.of(links, request, ExpireDelegationTokenResponse.class)
                .checked("", it -> it.errorCode(), _ -> null).await().expiryTimestampMs();
    }

    /// @param owners null for all tokens that the caller may see
    public List<DescribeDelegationTokenResponse.Token> describe(List<KafkaPrincipal> owners) {
        var request = new DescribeDelegationTokenRequest(owners == null ? null : owners.stream()
                .map(each -> new DescribeDelegationTokenRequest.Owner(each.getPrincipalType(), each.getName()))
                .toList());
        return AdminRequest.of(links, request, DescribeDelegationTokenResponse.class)
                .checked("", it -> it.errorCode(), _ -> null).await().tokens();
    }
}
