package moldau.broker.security;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import moldau.state.access.UserGroups;

/// Reads a user's groups from the claims of a token.
///
/// A missing claim does not mean "no groups". Providers leave it out when the list is long, as Entra ID does beyond 200
/// groups, or when the client did not ask for its scope, which a user could do to get around a deny ACL.
///
/// @param name of the claim, or a path to it with dots; empty if tokens give nobody a group
record GroupsClaim(String name) {
    /// A connection keeps its groups, and each forwarded request carries them.
    static final int GROUPS_MAX = 1_000;
    static final int NAME_CHARS_MAX = 1_000;

    UserGroups read(Map<String, Object> claims) {
        if (name.isEmpty()) return UserGroups.NONE;
        Object value = find(claims);
        if (value == null || isIncomplete(claims)) return UserGroups.UNKNOWN;
        // Some providers send a single group without a list.
        List<?> listed = value instanceof List<?> list ? list : List.of(value);
        if (listed.size() > GROUPS_MAX) return UserGroups.UNKNOWN;
        var names = new ArrayList<String>(listed.size());
        for (Object each : listed) {
            if (!(each instanceof String group) || group.length() > NAME_CHARS_MAX) return UserGroups.UNKNOWN;
            names.add(group);
        }
        return UserGroups.of(names);
    }

    /// A claim's own name may contain dots, as a URL does, so the whole name is tried first.
    private Object find(Map<String, Object> claims) {
        if (claims.containsKey(name)) return claims.get(name);
        Object value = claims;
        for (String step : name.split("\\.", -1)) value = value instanceof Map<?, ?> object ? object.get(step) : null;
        return value;
    }

    /// Whether the token says that the claim's value is to be fetched elsewhere (OpenID Connect Core, 5.6.2).
    private boolean isIncomplete(Map<String, Object> claims) {
        return claims.get("_claim_names") instanceof Map<?, ?> elsewhere && elsewhere.containsKey(name);
    }
}
