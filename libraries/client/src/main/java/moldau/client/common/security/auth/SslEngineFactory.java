package moldau.client.common.security.auth;

import java.io.Closeable;
import java.security.KeyStore;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.SSLEngine;
import moldau.client.common.Configurable;

/// A program's own source of TLS, named by `ssl.engine.factory.class`. Threads share it.
public interface SslEngineFactory extends Configurable, Closeable {
    /// @param endpointIdentification how the peer's name is to be checked; empty if not at all
    SSLEngine createClientSslEngine(String peerHost, int peerPort, String endpointIdentification);

    SSLEngine createServerSslEngine(String peerHost, int peerPort);

    boolean shouldBeRebuilt(Map<String, Object> nextConfigs);

    Set<String> reconfigurableConfigs();

    /// Null if there is none.
    KeyStore keystore();

    /// Null if there is none.
    KeyStore truststore();
}
