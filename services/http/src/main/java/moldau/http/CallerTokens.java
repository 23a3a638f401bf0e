package moldau.http;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.security.auth.login.AppConfigurationEntry;
import moldau.http.Logins.Owner;
import moldau.http.oidc.TokenHandler;
import moldau.http.oidc.TokenHandler.AccessToken;

/// The newest token that each caller has presented. The caller's Kafka clients authenticate with it, so they work for
/// as long as the caller brings fresh tokens, and no longer. The node never renews a token by itself.
final class CallerTokens {
    /// The error message of a Kafka client whose caller's token has expired and has not been replaced yet.
    static final String EXPIRED = "the caller's token has expired";

    private static final int CALLERS_MAX = 10_000;
    private static final String SOURCE = "moldau.internal.token.source";

    /// The SASL login callback handler. The Kafka client instantiates it by class name, and passes the token supplier
    /// in the setting [#SOURCE].
    public static final class Handler extends TokenHandler {
        private Supplier<?> source;

        @Override
        public void configure(Map<String, ?> settings, String mechanism, List<AppConfigurationEntry> entries) {
            source = (Supplier<?>) settings.get(SOURCE);
        }

        @Override
        protected AccessToken token() throws IOException {
            if (source.get() instanceof AccessToken token) return token;
            throw new IOException(EXPIRED);
        }
    }

    private final Map<Owner, AccessToken> newest = new ConcurrentHashMap<>();

    void add(Owner owner, AccessToken token) {
        if (newest.size() >= CALLERS_MAX && !newest.containsKey(owner)) {
            throw new Refusal(503, CALLERS_MAX + " callers have valid tokens, which is this node's limit");
        }
        newest.merge(owner, token, (held, given) -> given.lifetimeMs() >= held.lifetimeMs() ? given : held);
    }

    /// @return null if the owner has no valid token
    AccessToken of(Owner owner) {
        AccessToken token = newest.get(owner);
        return token == null || token.hasExpired() ? null : token;
    }

    /// The client settings that authenticate as this owner.
    Map<String, String> authentication(Owner owner) {
        Supplier<AccessToken> source = () -> of(owner);
        return moldau.client.config.Given.attach(new HashMap<>(TokenHandler.settings(Handler.class)),
                Map.of(SOURCE, source));
    }

    void forget(Predicate<Owner> owners) {
        newest.keySet().removeIf(owners);
    }

    void forgetExpired() {
        newest.values().removeIf(AccessToken::hasExpired);
    }
}
