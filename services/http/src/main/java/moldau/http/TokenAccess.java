package moldau.http;

import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/// How callers with a bearer token reach the cluster: through a Kafka listener that accepts the same tokens.
public interface TokenAccess {
    /// The claims of a valid token.
    ///
    /// @param groups null if the token has left them out, so that brokers cannot know them
    /// @param listener the Kafka listener that accepts the token
    record Claims(String user, Set<String> groups, long expiresMs, String listener) {}

    /// Checks a token by the rules of the Kafka listener. Blocks if the provider is asked for a new key.
    ///
    /// @throws Refusal with 401 and the reason, if the listener would refuse it, and with 503 if it cannot tell yet
    default Claims check(String token) {
        return check(token, _ -> { });
    }

    /// @param expired is given the user of a genuine token that is refused for its age
    Claims check(String token, Consumer<String> expired);

    /// Creates the Kafka clients for a user who calls from `address`, without connecting them.
    ///
    /// @param authentication the client settings that provide the user's tokens
    CallerClients of(Logins.Owner owner, Map<String, String> authentication, String address);
}
