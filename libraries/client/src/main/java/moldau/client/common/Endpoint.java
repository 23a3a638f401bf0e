package moldau.client.common;

import java.util.Optional;
import moldau.client.common.security.auth.SecurityProtocol;

/// Where a listener of a broker is reached.
///
/// @param listener its name; null where a client does not know it
public record Endpoint(String listener, SecurityProtocol securityProtocol, String host, int port) {
    /// @deprecated [#listener] says the same
    @Deprecated
    public Optional<String> listenerName() {
        return Optional.ofNullable(listener);
    }
}
