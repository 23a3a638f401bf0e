package moldau.client.common.quota;

import java.util.Optional;

/// A condition on one type of a quota entity.
///
/// @param match a name; empty for the default entity; null for any
public record ClientQuotaFilterComponent(String entityType, Optional<String> match) {
    public static ClientQuotaFilterComponent ofEntity(String entityType, String entityName) {
        return new ClientQuotaFilterComponent(entityType, Optional.of(entityName));
    }

    public static ClientQuotaFilterComponent ofDefaultEntity(String entityType) {
        return new ClientQuotaFilterComponent(entityType, Optional.empty());
    }

    public static ClientQuotaFilterComponent ofEntityType(String entityType) {
        return new ClientQuotaFilterComponent(entityType, null);
    }
}
