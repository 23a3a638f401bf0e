package moldau.client.common.quota;

import java.util.Collection;

/// Changes to the quotas of one entity.
public record ClientQuotaAlteration(ClientQuotaEntity entity, Collection<Op> ops) {
    /// @param value null removes the quota
    public record Op(String key, Double value) {}
}
