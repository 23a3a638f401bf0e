package moldau.client.admin;

import java.util.List;
import moldau.client.common.security.auth.KafkaPrincipal;

/// Whose tokens are wanted.
public class DescribeDelegationTokenOptions extends AbstractOptions<DescribeDelegationTokenOptions> {
    private List<KafkaPrincipal> owners;

    /// Null for all that the caller may see.
    public DescribeDelegationTokenOptions owners(List<KafkaPrincipal> owners) {
        this.owners = owners;
        return this;
    }

    public List<KafkaPrincipal> owners() {
        return owners;
    }
}
