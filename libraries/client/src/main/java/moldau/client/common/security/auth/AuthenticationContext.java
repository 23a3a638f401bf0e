package moldau.client.common.security.auth;

import java.net.InetAddress;

/// Describes how a client has connected and authenticated.
public interface AuthenticationContext {
    SecurityProtocol securityProtocol();

    InetAddress clientAddress();

    String listenerName();
}
