package moldau.broker.plugin;

import java.util.Map;
import moldau.base.settings.Secret;
import moldau.state.cluster.Scram;

/// A plug-in that checks the credentials of one SASL mechanism on one listener. Every method may block, and throws
/// [moldau.base.fault.Malformed] if the plug-in fails.
public interface LoginHandler {
    /// How many calls run at once. Further ones wait.
    int CALLS_MAX = 8;

    /// A bearer token that the plug-in has accepted.
    ///
    /// @param expiresMs by the wall clock
    /// @param negotiated what a principal builder may ask about the login
    record Accepted(String user, long expiresMs, Map<String, Object> negotiated) {}

    /// For PLAIN.
    boolean accepts(String user, Secret password);

    /// For SCRAM; null for an unknown user.
    Scram credential(String user);

    /// For OAUTHBEARER.
    ///
    /// @throws moldau.base.fault.Malformed if the token or one of the extensions is refused
    Accepted validate(String token, Map<String, String> extensions);
}
