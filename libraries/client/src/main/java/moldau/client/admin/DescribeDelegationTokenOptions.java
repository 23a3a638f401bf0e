package moldau.client.admin;

import java.util.List;
import moldau.client.common.security.auth.KafkaPrincipal;

/// Options for [Admin#describeDelegationToken].
public class DescribeDelegationTokenOptions extends AbstractOptions<DescribeDelegationTokenOptions> {
    private List<KafkaPrincipal> owners;

    /// Selects tokens by their owners. Null selects all tokens that the caller may see.
    public DescribeDelegationTokenOptions owners(List<KafkaPrincipal> owners) {
        this.owners = owners;
        return this;
    }

    public List<KafkaPrincipal> owners() {
        return owners;
    }
}
