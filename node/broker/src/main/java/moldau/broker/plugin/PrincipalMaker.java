package moldau.broker.plugin;

import java.util.Map;
import javax.net.ssl.SSLSession;
import moldau.broker.config.SecurityProtocol;
import moldau.broker.connection.Principal;

/// Builds the principals for one listener's connections. On any thread.
public interface PrincipalMaker {
    /// A connection's authentication context.
    ///
    /// @param tls null without TLS
    /// @param mechanism null without SASL
    /// @param user the user whom SASL has authenticated; null without SASL
    /// @param negotiated the properties from a [LoginHandler]
    record Context(SecurityProtocol protocol, String host, SSLSession tls, String mechanism, Principal user,
            Map<String, Object> negotiated) {}

    /// @return null if no principal can be built, in which case the client is rejected
    Principal make(Context arrival);

    /// Deserializes the principal of a request that another node has forwarded.
    ///
    /// @throws moldau.base.fault.Malformed if the bytes are no valid principal
    Principal read(byte[] bytes);
}
