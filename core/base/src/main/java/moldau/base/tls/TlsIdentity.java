package moldau.base.tls;

import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import moldau.base.Endpoint;
import moldau.base.fault.DiskFault;
import moldau.base.settings.SecuritySettings;
import moldau.base.settings.Settings;

/// The keystore, truststore and TLS options that the settings describe. It is immutable, so reloading the keys creates
/// a new instance.
public final class TlsIdentity implements TlsEngines {
    private final SSLContext context;
    private final ClientCertificate clientAuth;
    private final String[] protocols;
    /// The enabled cipher suites; empty for the JDK's defaults.
    private final String[] suites;
    private final String nameCheck;
    /// The earliest expiry in our own certificate chain; null without a keystore.
    private final Instant ends;
    /// Null without a keystore.
    private final Stores.Keys keys;

    /// Whether clients must present a certificate, as in `ssl.client.auth`.
    public enum ClientCertificate { NONE, REQUESTED, REQUIRED }

    private TlsIdentity(Settings settings, SSLContext context, ClientCertificate clientAuth, Stores.Keys keys)
            throws GeneralSecurityException {
        this.context = context;
        this.clientAuth = clientAuth;
        this.keys = keys;
        this.ends = keys == null ? null : ends(keys.store());
        this.protocols = settings.get(SecuritySettings.SSL_ENABLED_PROTOCOLS).toArray(String[]::new);
        this.suites = settings.find(SecuritySettings.SSL_CIPHER_SUITES).orElse(List.of())
                .toArray(String[]::new);
        this.nameCheck = settings.find(SecuritySettings.SSL_ENDPOINT_IDENTIFICATION_ALGORITHM).orElse("");
    }

    /// Reads keys and certificates. Blocks.
    ///
    /// @param files gives the bytes of a file
    /// @throws IllegalArgumentException if they cannot be loaded; the message has the cause, but no secret
    public static TlsIdentity read(
            Settings settings, Function<String, byte[]> files, ClientCertificate asked) {
        try {
            var stores = new Stores(settings, files);
            Optional<Stores.Keys> keys = stores.keys();
            String protocol = settings.get(SecuritySettings.SSL_PROTOCOL);
            Optional<String> provider = settings.find(SecuritySettings.SSL_PROVIDER).filter(it -> !it.isEmpty());
            SSLContext context = provider.isEmpty() ? SSLContext.getInstance(protocol)
                    : SSLContext.getInstance(protocol, provider.get());
            context.init(keys.isEmpty() ? null : managers(settings, keys.get()),
                    trust(settings, stores.trusted().orElse(null)), null);
            return new TlsIdentity(settings, context, asked, keys.orElse(null)).checked();
        } catch (GeneralSecurityException | DiskFault e) {
            throw new IllegalArgumentException("TLS cannot be set up: " + e.getMessage(), e);
        }
    }

    /// Reads the identity that is to replace this one while a listener runs. Blocks.
    ///
    /// @throws IllegalArgumentException as [#read], and if the new keys would make every handshake fail
    public TlsIdentity renewed(Settings settings, Function<String, byte[]> files, Instant now) {
        TlsIdentity next = read(settings, files, clientAuth);
        if (!hasCertificate()) return next;
        if (!next.hasCertificate()) throw new IllegalArgumentException("the keystore has no private key");
        if (next.ends.isBefore(now) && !ends.isBefore(now)) {
            throw new IllegalArgumentException("a certificate in the keystore expired at " + next.ends);
        }
        if (!KeyPairs.anyMatches(next.keys)) {
            throw new IllegalArgumentException("the private key in the keystore does not belong to its certificate");
        }
        return next;
    }

    private boolean hasCertificate() {
        return ends != null && ends.isBefore(Instant.MAX);
    }

    /// Returns the earliest expiry among the certificates, because one expired certificate invalidates its chain.
    private static Instant ends(KeyStore store) throws GeneralSecurityException {
        Instant first = Instant.MAX;
        for (String alias : Collections.list(store.aliases())) {
            // A secret key is a key entry too, but has no certificates.
            if (!store.entryInstanceOf(alias, KeyStore.PrivateKeyEntry.class)) continue;
            for (Certificate each : store.getCertificateChain(alias)) {
                if (!(each instanceof X509Certificate it)) continue;
                Instant end = it.getNotAfter().toInstant();
                if (end.isBefore(first)) first = end;
            }
        }
        return first;
    }

    private static KeyManager[] managers(Settings settings, Stores.Keys keys) throws GeneralSecurityException {
        var factory = KeyManagerFactory.getInstance(settings.get(SecuritySettings.SSL_KEYMANAGER_ALGORITHM));
        try {
            factory.init(keys.store(), keys.password());
        } catch (GeneralSecurityException e) {
            throw new GeneralSecurityException("the key cannot be read from the keystore: is ssl.key.password right?",
                    e);
        }
        return factory.getKeyManagers();
    }

    private static TrustManager[] trust(Settings settings, KeyStore trusted) throws GeneralSecurityException {
        var factory = TrustManagerFactory.getInstance(
                settings.get(SecuritySettings.SSL_TRUSTMANAGER_ALGORITHM));
        factory.init(trusted);
        return factory.getTrustManagers();
    }

    /// Fails now for unknown TLS versions or cipher suites, instead of when the first client connects.
    private TlsIdentity checked() {
        configured(context.createSSLEngine(), "");
        return this;
    }

    /// For HTTPS connections with these keys and certificates.
    public SSLSocketFactory sockets() {
        return context.getSocketFactory();
    }

    /// Whether a keystore is configured, which a TLS listener requires.
    public boolean hasKey() {
        return ends != null;
    }

    /// The subject of our certificate; empty if the keystore has none, or several.
    public Optional<String> subject() {
        if (keys == null) return Optional.empty();
        var subjects = new HashSet<String>();
        KeyStore store = keys.store();
        try {
            for (String alias : Collections.list(store.aliases())) {
                if (store.isKeyEntry(alias) && store.getCertificate(alias) instanceof X509Certificate it) {
                    subjects.add(it.getSubjectX500Principal().getName());
                }
            }
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a keystore that was loaded cannot be read", e);
        }
        return subjects.size() == 1 ? subjects.stream().findAny() : Optional.empty();
    }

    /// When our certificate chain expires; empty without a keystore.
    public Optional<Instant> ends() {
        return Optional.ofNullable(ends);
    }

    @Override
    public SSLEngine accepting(Endpoint peer) {
        SSLEngine engine = configured(context.createSSLEngine(peer.host(), peer.port()), "");
        engine.setUseClientMode(false);
        // These two setters override each other, so at most one is called.
        if (clientAuth == ClientCertificate.REQUIRED) engine.setNeedClientAuth(true);
        if (clientAuth == ClientCertificate.REQUESTED) engine.setWantClientAuth(true);
        return engine;
    }

    @Override
    public SSLEngine connecting(Endpoint to) {
        SSLEngine engine = context.createSSLEngine(to.host(), to.port());
        engine.setUseClientMode(true);
        return configured(engine, nameCheck);
    }

    private SSLEngine configured(SSLEngine engine, String nameCheck) {
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setProtocols(protocols);
        if (suites.length > 0) parameters.setCipherSuites(suites);
        parameters.setEndpointIdentificationAlgorithm(nameCheck);
        engine.setSSLParameters(parameters);
        return engine;
    }
}
