package moldau.client.common.security.auth;

import java.io.Closeable;
import java.security.KeyStore;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.SSLEngine;
import moldau.client.common.Configurable;

/// Creates TLS engines from a program's own keys. Name it in `ssl.engine.factory.class`. It must be thread-safe.
public interface SslEngineFactory extends Configurable, Closeable {
    /// Creates the engine for one connection.
    ///
    /// @param endpointIdentification the algorithm that verifies the peer's host name; empty to skip that
    SSLEngine createClientSslEngine(String peerHost, int peerPort, String endpointIdentification);

    SSLEngine createServerSslEngine(String peerHost, int peerPort);

    boolean shouldBeRebuilt(Map<String, Object> nextConfigs);

    Set<String> reconfigurableConfigs();

    /// Returns the store, or null if there is none.
    KeyStore keystore();

    /// Returns the store, or null if there is none.
    KeyStore truststore();
}
