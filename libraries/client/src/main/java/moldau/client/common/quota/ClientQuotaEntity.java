package moldau.client.common.quota;

import java.util.Map;

/// The entity that a quota applies to: a user, a client id, both, or an IP address.
///
/// @param entries the name for each entity type; null stands for the default entity
public record ClientQuotaEntity(Map<String, String> entries) {
    public static final String USER = "user";
    public static final String CLIENT_ID = "client-id";
    public static final String IP = "ip";

    public static boolean isValidEntityType(String entityType) {
        return USER.equals(entityType) || CLIENT_ID.equals(entityType) || IP.equals(entityType);
    }
}
