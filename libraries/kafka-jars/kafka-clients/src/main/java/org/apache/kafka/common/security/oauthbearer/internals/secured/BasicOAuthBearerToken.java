package org.apache.kafka.common.security.oauthbearer.internals.secured;

import java.util.Set;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;

/// A token with its claims. See [ConfigurationUtils].
public record BasicOAuthBearerToken(
        String value, Set<String> scope, long lifetimeMs, String principalName, Long startTimeMs)
        implements OAuthBearerToken {
    /// The token itself is a secret.
    @Override
    public String toString() {
        return "token of " + principalName;
    }
}
