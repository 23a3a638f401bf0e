package moldau.http.oidc;

import java.io.IOException;
import java.util.Map;
import java.util.Set;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import moldau.base.settings.SecuritySettings;
import moldau.client.common.security.auth.AuthenticateCallbackHandler;
import moldau.client.common.security.oauthbearer.OAuthBearerToken;
import moldau.client.common.security.oauthbearer.OAuthBearerTokenCallback;
import moldau.wire.sasl.BackgroundRenewal;
import moldau.wire.sasl.Credentials;

/// Gives a Kafka client a person's current access token, so that the client outlives the token it was opened with.
/// It is never asked in the background, because a command that ends during a renewal would lose its refresh token.
public abstract class TokenHandler implements AuthenticateCallbackHandler, BackgroundRenewal.Exempt {
    /// An access token, which only brokers look into.
    ///
    /// @param lifetimeMs the time at which it expires, as Kafka's interface calls it
    public record AccessToken(String value, long lifetimeMs) implements OAuthBearerToken {
        public boolean hasExpired() {
            return System.currentTimeMillis() >= lifetimeMs;
        }

        @Override
        public Set<String> scope() {
            return Set.of();
        }

        @Override
        public String principalName() {
            return "";
        }

        @Override
        public Long startTimeMs() {
            return null;
        }

        @Override
        public String toString() {
            return "a token until " + lifetimeMs;
        }
    }

    /// The settings by which a client gets its tokens from a handler of this class.
    public static Map<String, String> settings(Class<? extends TokenHandler> handler) {
        return Map.of(SecuritySettings.SASL_MECHANISM.key(), Credentials.OAUTHBEARER,
                SecuritySettings.SASL_LOGIN_CALLBACK_HANDLER_CLASS.key(), handler.getName());
    }

    /// May block.
    ///
    /// @throws IOException with the reason, if there is no token
    protected abstract AccessToken token() throws IOException;

    @Override
    public final void handle(Callback[] callbacks) throws UnsupportedCallbackException {
        for (Callback each : callbacks) {
            if (!(each instanceof OAuthBearerTokenCallback asked)) throw new UnsupportedCallbackException(each);
            try {
                asked.token(token());
            } catch (IOException e) {
                asked.error("invalid_token", e.getMessage(), null);
            }
        }
    }

    @Override
    public final void close() {}
}
