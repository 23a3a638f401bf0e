package moldau.client.common.security.auth;

import java.net.InetAddress;

/// How a client has come to a broker.
public interface AuthenticationContext {
    SecurityProtocol securityProtocol();

    InetAddress clientAddress();

    String listenerName();
}
