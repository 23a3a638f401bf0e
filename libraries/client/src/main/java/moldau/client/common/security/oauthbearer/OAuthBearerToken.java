package moldau.client.common.security.oauthbearer;

import java.util.Set;

/// A token and what it says. Times are milliseconds since 1970.
public interface OAuthBearerToken {
    String value();

    Set<String> scope();

    /// When it ends.
    long lifetimeMs();

    String principalName();

    /// Null if it is not known.
    Long startTimeMs();
}
