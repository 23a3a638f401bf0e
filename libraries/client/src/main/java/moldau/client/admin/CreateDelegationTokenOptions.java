package moldau.client.admin;

import java.util.List;
import java.util.Optional;
import moldau.client.common.security.auth.KafkaPrincipal;

/// Options for [Admin#createDelegationToken].
public class CreateDelegationTokenOptions extends AbstractOptions<CreateDelegationTokenOptions> {
    private List<KafkaPrincipal> renewers = List.of();
    private Optional<KafkaPrincipal> owner = Optional.empty();
    private long maxLifetimeMs = -1;

    /// Sets who may renew the token, besides its owner.
    public CreateDelegationTokenOptions renewers(List<KafkaPrincipal> renewers) {
        this.renewers = renewers;
        return this;
    }

    public List<KafkaPrincipal> renewers() {
        return renewers;
    }

    /// Sets the token's owner. The default is the caller.
    public CreateDelegationTokenOptions owner(KafkaPrincipal owner) {
        this.owner = Optional.of(owner);
        return this;
    }

    public Optional<KafkaPrincipal> owner() {
        return owner;
    }

    /// Sets for how long the token can be renewed. -1 takes the cluster's maximum.
    public CreateDelegationTokenOptions maxLifetimeMs(long maxLifetimeMs) {
        this.maxLifetimeMs = maxLifetimeMs;
        return this;
    }

    public long maxLifetimeMs() {
        return maxLifetimeMs;
    }

    /// @deprecated The name is misspelled. Use [#maxLifetimeMs(long)].
    @Deprecated
    public CreateDelegationTokenOptions maxlifeTimeMs(long maxLifetimeMs) {
        return maxLifetimeMs(maxLifetimeMs);
    }

    /// @deprecated The name is misspelled. Use [#maxLifetimeMs()].
    @Deprecated
    public long maxlifeTimeMs() {
        return maxLifetimeMs;
    }
}
