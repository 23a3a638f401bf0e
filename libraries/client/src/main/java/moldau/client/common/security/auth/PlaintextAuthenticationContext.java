package moldau.client.common.security.auth;

import java.net.InetAddress;

/// A client that has not said who it is.
public record PlaintextAuthenticationContext(InetAddress clientAddress, String listenerName)
        implements AuthenticationContext {
    @Override
    public SecurityProtocol securityProtocol() {
        return SecurityProtocol.PLAINTEXT;
    }
}
