package moldau.base.tls;

import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.Base64;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import moldau.base.settings.SecuritySettings;
import moldau.base.settings.Settings;

/// Turns the keystore and the truststore that settings name into PEM text within the settings (KIP-651), for a process
/// on another machine that does not have the files.
public final class InlineStores {
    private InlineStores() {}

    /// Returns settings that replace all those of `ssl.keystore.*`, `ssl.key.password` and `ssl.truststore.*`. The
    /// private key in them is not encrypted.
    ///
    /// @throws IllegalArgumentException if a store cannot be read
    public static Map<String, String> of(Settings settings, Function<String, byte[]> files) {
        var inline = new TreeMap<String, String>();
        var stores = new Stores(settings, files);
        try {
            Optional<KeyStore> trusted = stores.trusted();
            if (trusted.isPresent()) addTrusted(trusted.get(), inline);
            Optional<Stores.Keys> keys = stores.keys();
            if (keys.isPresent()) addKey(keys.get(), inline);
            return inline;
        } catch (GeneralSecurityException wrong) {
            throw new IllegalArgumentException(wrong.getMessage(), wrong);
        }
    }

    private static void addTrusted(KeyStore store, Map<String, String> to) throws GeneralSecurityException {
        var text = new StringBuilder();
        for (String alias : Collections.list(store.aliases())) {
            Certificate certificate = store.getCertificate(alias);
            if (certificate != null) text.append(pem("CERTIFICATE", certificate.getEncoded()));
        }
        to.put(SecuritySettings.SSL_TRUSTSTORE_TYPE.key(), "PEM");
        to.put(SecuritySettings.SSL_TRUSTSTORE_CERTIFICATES.key(), text.toString());
    }

    private static void addKey(Stores.Keys keys, Map<String, String> to) throws GeneralSecurityException {
        for (String alias : Collections.list(keys.store().aliases())) {
            Certificate[] chain = keys.store().getCertificateChain(alias);
            if (chain == null) continue;
            var text = new StringBuilder();
            for (Certificate each : chain) text.append(pem("CERTIFICATE", each.getEncoded()));
            Key key = keys.store().getKey(alias, keys.password());
            to.put(SecuritySettings.SSL_KEYSTORE_TYPE.key(), "PEM");
            to.put(SecuritySettings.SSL_KEYSTORE_CERTIFICATE_CHAIN.key(), text.toString());
            to.put(SecuritySettings.SSL_KEYSTORE_KEY.key(), pem("PRIVATE KEY", key.getEncoded()));
            return;
        }
        throw new GeneralSecurityException("the keystore holds no private key");
    }

    private static String pem(String label, byte[] bytes) {
        return "-----BEGIN " + label + "-----\n" + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(bytes)
                + "\n-----END " + label + "-----\n";
    }
}
