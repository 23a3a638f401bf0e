package moldau.client.common.security.auth;

import java.net.InetAddress;

/// The context of an unauthenticated client.
public record PlaintextAuthenticationContext(InetAddress clientAddress, String listenerName)
        implements AuthenticationContext {
    @Override
    public SecurityProtocol securityProtocol() {
        return SecurityProtocol.PLAINTEXT;
    }
}
