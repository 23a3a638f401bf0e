package moldau.client.common.security.oauthbearer;

import java.util.Set;

/// A token and its claims. Times are in epoch milliseconds.
public interface OAuthBearerToken {
    String value();

    Set<String> scope();

    /// Returns the time at which the token expires.
    long lifetimeMs();

    String principalName();

    /// Returns the time from which the token is valid, or null if that is unknown.
    Long startTimeMs();
}
