package moldau.client.common.security.auth;

import java.net.InetAddress;
import javax.net.ssl.SSLSession;

/// The context of a TLS client, which its certificate identifies if it has sent one.
public record SslAuthenticationContext(SSLSession session, InetAddress clientAddress, String listenerName)
        implements AuthenticationContext {
    @Override
    public SecurityProtocol securityProtocol() {
        return SecurityProtocol.SSL;
    }
}
