package moldau.base.tls;

import javax.net.ssl.SSLEngine;
import moldau.base.Endpoint;

/// Creates the `SSLEngine` of each new connection. Called on any event loop.
public interface TlsEngines {
    /// Returns a server-mode engine for an incoming connection.
    SSLEngine accepting(Endpoint peer);

    /// Returns a client-mode engine for an outgoing connection. The server's certificate is verified against `to`.
    SSLEngine connecting(Endpoint to);
}
