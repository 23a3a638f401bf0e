package moldau.client.admin;

import java.util.List;
import java.util.Optional;
import moldau.client.common.security.auth.KafkaPrincipal;

/// Whose a new token is, and how long it lasts.
public class CreateDelegationTokenOptions extends AbstractOptions<CreateDelegationTokenOptions> {
    private List<KafkaPrincipal> renewers = List.of();
    private Optional<KafkaPrincipal> owner = Optional.empty();
    private long maxLifetimeMs = -1;

    /// Who may renew it besides its owner.
    public CreateDelegationTokenOptions renewers(List<KafkaPrincipal> renewers) {
        this.renewers = renewers;
        return this;
    }

    public List<KafkaPrincipal> renewers() {
        return renewers;
    }

    /// The caller, if none is named.
    public CreateDelegationTokenOptions owner(KafkaPrincipal owner) {
        this.owner = Optional.of(owner);
        return this;
    }

    public Optional<KafkaPrincipal> owner() {
        return owner;
    }

    /// How long it can be renewed; -1 for as long as the cluster allows.
    public CreateDelegationTokenOptions maxLifetimeMs(long maxLifetimeMs) {
        this.maxLifetimeMs = maxLifetimeMs;
        return this;
    }

    public long maxLifetimeMs() {
        return maxLifetimeMs;
    }

    /// @deprecated misspelt: [#maxLifetimeMs(long)]
    @Deprecated
    public CreateDelegationTokenOptions maxlifeTimeMs(long maxLifetimeMs) {
        return maxLifetimeMs(maxLifetimeMs);
    }

    /// @deprecated misspelt: [#maxLifetimeMs()]
    @Deprecated
    public long maxlifeTimeMs() {
        return maxLifetimeMs;
    }
}
