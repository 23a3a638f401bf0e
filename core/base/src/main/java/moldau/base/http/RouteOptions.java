package moldau.base.http;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLSocketFactory;
import moldau.base.Endpoint;
import moldau.base.Web;
import moldau.base.fault.DiskFault;
import moldau.base.settings.SecurityKeys;
import moldau.base.settings.SecuritySettings;
import moldau.base.settings.Settings;
import moldau.base.tls.TlsIdentity;

/// What a user says about the way to an HTTP server: a private CA, a client certificate and a proxy.
public final class RouteOptions {
    private static final Pattern PROXY_URL = Pattern.compile(
            "(?:http://)?(?:\\[([\\p{XDigit}:.]+)]|([\\w.-]+)):(\\d{1,5})/?", Pattern.CASE_INSENSITIVE);
    private static final int PORT_MAX = 65_535;

    private final String server;
    private final Map<String, String> ssl = new HashMap<>();
    private Endpoint proxy;
    /// False for Kafka's `ssl.*` settings, where a truststore without certificates is legal.
    private boolean needsCertificates;

    /// @param server what errors call it, such as "the webhook"
    public RouteOptions(String server) {
        this.server = server;
    }

    /// Takes Kafka's `ssl.*` settings from these options.
    public RouteOptions tls(Map<String, String> options) {
        options.forEach((key, value) -> {
            if (key.startsWith("ssl.") && !value.isEmpty()) ssl.put(key, value);
        });
        return this;
    }

    /// @param location a PEM, JKS or PKCS12 file; empty for the JVM's truststore
    /// @param password empty if it has none
    public RouteOptions truststore(String location, String password) {
        needsCertificates = true;
        return tls(Map.of(
                SecurityKeys.SSL_TRUSTSTORE_LOCATION, location, SecurityKeys.SSL_TRUSTSTORE_PASSWORD, password));
    }

    /// @param setting the name under which the user has given it
    /// @param url empty for the JVM's proxy
    /// @throws IllegalArgumentException if the URL cannot be used
    public RouteOptions proxy(String setting, String url) {
        proxy = readProxy(setting, url.strip());
        return this;
    }

    /// Blocks, because it reads the stores. Keep the route, because only its own requests share connections.
    ///
    /// @param files gives the bytes of a file
    /// @throws IllegalArgumentException if a store cannot be used
    public Web.Route read(Function<String, byte[]> files) {
        return Web.Route.of(readTls(files), proxy);
    }

    private SSLSocketFactory readTls(Function<String, byte[]> files) {
        if (ssl.isEmpty()) return null;
        try {
            String truststore = ssl.get(SecurityKeys.SSL_TRUSTSTORE_LOCATION);
            if (truststore != null) {
                byte[] file = files.apply(truststore);
                if (!isKeystore(file)) ssl.putIfAbsent(SecurityKeys.SSL_TRUSTSTORE_TYPE, "PEM");
                else if (needsCertificates) checkCertificates(truststore, file);
            }
            Settings settings = Settings.parse(SecuritySettings.TABLE, ssl).orThrow();
            return TlsIdentity.read(settings, files, TlsIdentity.ClientCertificate.NONE).sockets();
        } catch (IllegalArgumentException | DiskFault | UncheckedIOException e) {
            throw new IllegalArgumentException(
                    "the TLS settings for " + server + " cannot be used: " + e.getMessage(), e);
        }
    }

    /// Without its password, a PKCS12 file opens as an empty store, and only the first request would fail.
    private void checkCertificates(String location, byte[] file) {
        String password = ssl.get(SecurityKeys.SSL_TRUSTSTORE_PASSWORD);
        try {
            // This type reads JKS too.
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(new ByteArrayInputStream(file), password == null ? null : password.toCharArray());
            if (store.size() > 0) return;
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalArgumentException(
                    location + " cannot be read as a PEM, JKS or PKCS12 file: " + e.getMessage(), e);
        }
        throw new IllegalArgumentException(location + " has no trusted certificate"
                + (password == null ? " that can be read without a password" : "") + "; a PEM file with the CA works");
    }

    /// JKS begins with its magic number, and PKCS #12 with the tag of a long ASN.1 sequence.
    private static boolean isKeystore(byte[] file) {
        return file.length > 1 && (file[0] == (byte) 0xfe && file[1] == (byte) 0xed || file[0] == 0x30 && file[1] < 0);
    }

    private Endpoint readProxy(String setting, String text) {
        if (text.isEmpty()) return null;
        Matcher url = PROXY_URL.matcher(text);
        if (!url.matches() || Integer.parseInt(url.group(3)) > PORT_MAX) {
            // The text is not quoted, because people put passwords into the URLs of proxies.
            throw new IllegalArgumentException("the proxy for " + server + " (" + setting
                    + ") must have the form http://HOST:PORT, without a user name or password");
        }
        return new Endpoint(url.group(1) != null ? url.group(1) : url.group(2), Integer.parseInt(url.group(3)));
    }
}
