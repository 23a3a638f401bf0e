package moldau.broker.config;

import moldau.base.settings.Secret;
import moldau.base.settings.Settings;
import moldau.state.cluster.TokenRules;

/// Reads a node's delegation token settings.
public final class TokenSettings {
    private TokenSettings() {}

    public static TokenRules of(Settings settings) {
        return new TokenRules(
                settings.find(AccessSettings.DELEGATION_TOKEN_SECRET_KEY).orElse(new Secret("")),
                settings.get(AccessSettings.DELEGATION_TOKEN_MAX_LIFETIME_MS),
                settings.get(AccessSettings.DELEGATION_TOKEN_EXPIRY_TIME_MS),
                !settings.get(AccessSettings.AUTHORIZER_CLASS_NAME).isEmpty());
    }
}
