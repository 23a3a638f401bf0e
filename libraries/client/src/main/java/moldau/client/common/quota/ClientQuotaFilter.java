package moldau.client.common.quota;

import java.util.Collection;
import java.util.List;

/// A filter for quota entities.
///
/// @param strict true to leave out entities that have more types than the components name
public record ClientQuotaFilter(Collection<ClientQuotaFilterComponent> components, boolean strict) {
    public static ClientQuotaFilter contains(Collection<ClientQuotaFilterComponent> components) {
        return new ClientQuotaFilter(components, false);
    }

    public static ClientQuotaFilter containsOnly(Collection<ClientQuotaFilterComponent> components) {
        return new ClientQuotaFilter(components, true);
    }

    public static ClientQuotaFilter all() {
        return contains(List.of());
    }
}
