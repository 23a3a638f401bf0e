package moldau.client.common.quota;

import java.util.Map;

/// Whom a quota is for: a user, a client id, both, or an address.
///
/// @param entries names by type; the name null stands for all who have no quota of their own
public record ClientQuotaEntity(Map<String, String> entries) {
    public static final String USER = "user";
    public static final String CLIENT_ID = "client-id";
    public static final String IP = "ip";

    public static boolean isValidEntityType(String entityType) {
        return USER.equals(entityType) || CLIENT_ID.equals(entityType) || IP.equals(entityType);
    }
}
