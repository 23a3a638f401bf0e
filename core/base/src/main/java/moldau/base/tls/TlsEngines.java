package moldau.base.tls;

import javax.net.ssl.SSLEngine;
import moldau.base.Endpoint;

/// Makes the engine of each new connection. Asked on any loop.
public interface TlsEngines {
    /// For who came to us.
    SSLEngine accepting(Endpoint peer);

    /// For whom we go to: `to` is the name that their certificate is checked for.
    SSLEngine connecting(Endpoint to);
}
