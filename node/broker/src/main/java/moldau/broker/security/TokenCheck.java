package moldau.broker.security;

import java.util.Map;
import moldau.broker.connection.Principal;
import moldau.state.access.UserGroups;

/// Decides which bearer tokens a listener accepts: by the issuer's keys, or by asking a plug-in. On any thread.
public interface TokenCheck {
    /// A token that is accepted.
    ///
    /// @param lifetimeMs until it expires; 1 if only the tolerated clock skew keeps it valid
    /// @param negotiated what a plug-in has said about it, for a principal builder
    record Good(String user, UserGroups groups, long lifetimeMs, Map<String, Object> negotiated) {
        Principal principal() {
            return new Principal("User", user, false).withClaimed(groups);
        }
    }

    /// May block.
    ///
    /// @param extensions what the client has sent beside the token (KIP-342)
    /// @throws moldau.base.fault.Malformed with the reason, which never quotes the token, if it is not accepted
    Good check(String token, Map<String, String> extensions);

    /// As [#check], but never blocks.
    ///
    /// @return null if only [#check] can tell
    default Good checkAtOnce(String token) {
        return null;
    }

    /// Whether the token claims to be of an issuer that this listener does not accept.
    default boolean isOfOtherIssuer(String token) {
        return false;
    }
}
