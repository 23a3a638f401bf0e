package moldau.client.common;

import java.util.Optional;
import moldau.client.common.security.auth.SecurityProtocol;

/// The address of a broker's listener.
///
/// @param listener the listener's name, or null if it is unknown
public record Endpoint(String listener, SecurityProtocol securityProtocol, String host, int port) {
    /// @deprecated Use [#listener].
    @Deprecated
    public Optional<String> listenerName() {
        return Optional.ofNullable(listener);
    }
}
