package moldau.http;

import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/// How callers with a bearer token reach the cluster: through a Kafka listener that accepts the same tokens.
public interface TokenAccess {
    /// What a valid token says.
    ///
    /// @param groups null if the token has left them out, so that brokers cannot know them
    /// @param listener the one that accepts it
    record Claims(String user, Set<String> groups, long expiresMs, String listener) {}

    /// Checks a token by the rules of the Kafka listener. Blocks if the provider is asked for a new key.
    ///
    /// @throws Refusal with 401 and the reason, if the listener would refuse it, and with 503 if it cannot tell yet
    default Claims check(String token) {
        return check(token, _ -> { });
    }

    /// @param expired is given the user of a genuine token that is refused for its age
    Claims check(String token, Consumer<String> expired);

    /// The cluster as a user sees it from an address. Does not connect yet.
    ///
    /// @param authentication the client settings that provide the user's tokens
    CallerClients of(Logins.Owner owner, Map<String, String> authentication, String address);
}
