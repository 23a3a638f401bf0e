package moldau.broker.plugin;

import java.util.Map;
import javax.net.ssl.SSLSession;
import moldau.broker.config.SecurityProtocol;
import moldau.broker.connection.Principal;

/// Says whose the connections of one listener are. On any thread.
public interface PrincipalMaker {
    /// What is known of a connection.
    ///
    /// @param tls null without it
    /// @param mechanism of SASL; null without a log-in, as `user`
    /// @param user who has logged in
    /// @param negotiated what a [LoginHandler] has said about the login
    record Arrival(SecurityProtocol protocol, String host, SSLSession tls, String mechanism, Principal user,
            Map<String, Object> negotiated) {}

    /// @return null if it cannot say: the client is turned away
    Principal make(Arrival arrival);

    /// One that another node has passed on.
    ///
    /// @throws moldau.base.fault.Malformed if it is none
    Principal read(byte[] bytes);
}
