package moldau.client.common.security.auth;

import java.net.InetAddress;
import java.util.Optional;
import javax.net.ssl.SSLSession;
import javax.security.sasl.SaslServer;

/// The context of a client that has authenticated with SASL.
public record SaslAuthenticationContext(SaslServer server, SecurityProtocol securityProtocol, InetAddress clientAddress,
        String listenerName, Optional<SSLSession> sslSession) implements AuthenticationContext {
    public SaslAuthenticationContext(
            SaslServer server, SecurityProtocol securityProtocol, InetAddress clientAddress, String listenerName) {
        this(server, securityProtocol, clientAddress, listenerName, Optional.empty());
    }
}
