package moldau.client.common.security.auth;

import java.net.InetAddress;
import javax.net.ssl.SSLSession;

/// A client that is known by its certificate, if it has shown one.
public record SslAuthenticationContext(SSLSession session, InetAddress clientAddress, String listenerName)
        implements AuthenticationContext {
    @Override
    public SecurityProtocol securityProtocol() {
        return SecurityProtocol.SSL;
    }
}
