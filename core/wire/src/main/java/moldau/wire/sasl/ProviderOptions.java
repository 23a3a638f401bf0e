package moldau.wire.sasl;

import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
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

/// What an identity provider needs beyond its URL. As in Apache Kafka, the `ssl.*` options of a JAAS entry say whom to
/// trust. A node's settings and the options of `moldau login` are translated to the same names.
public final class ProviderOptions {
    public static final String PROXY = "moldau.oidc.proxy";
    public static final String PARAMETERS = "moldau.oidc.parameters";

    private static final Pattern PROXY_URL = Pattern.compile(
            "(?:http://)?(?:\\[([\\p{XDigit}:.]+)]|([\\w.-]+)):(\\d{1,5})/?", Pattern.CASE_INSENSITIVE);
    private static final int PORT_MAX = 65_535;
    /// OAuth parameters that users may not override, because that would break a login or its protection.
    private static final Set<String> RESERVED = Set.of("client_id", "client_secret", "code", "code_challenge",
            "code_challenge_method", "code_verifier", "grant_type", "nonce", "redirect_uri", "response_mode",
            "response_type", "scope", "state");

    private final SSLSocketFactory tls;
    private final Endpoint proxy;
    private final Map<String, String> parameters;

    /// Blocks, because it reads the truststore.
    ///
    /// @param files gives the bytes of a file
    /// @throws IllegalArgumentException if an option cannot be used
    public ProviderOptions(Map<String, String> options, Function<String, byte[]> files) {
        this.tls = readTls(options, files);
        this.proxy = readProxy(options.getOrDefault(PROXY, "").strip());
        this.parameters = readParameters(options.getOrDefault(PARAMETERS, ""));
    }

    private static SSLSocketFactory readTls(Map<String, String> options, Function<String, byte[]> files) {
        var ssl = new HashMap<>(options);
        ssl.entrySet().removeIf(each -> !each.getKey().startsWith("ssl.") || each.getValue().isEmpty());
        if (ssl.isEmpty()) return null;
        try {
            String truststore = ssl.get(SecurityKeys.SSL_TRUSTSTORE_LOCATION);
            if (truststore != null && !isKeystore(files.apply(truststore))) {
                ssl.putIfAbsent(SecurityKeys.SSL_TRUSTSTORE_TYPE, "PEM");
            }
            Settings settings = Settings.parse(SecuritySettings.TABLE, ssl).orThrow();
            return TlsIdentity.read(settings, files, TlsIdentity.ClientCertificate.NONE).sockets();
        } catch (IllegalArgumentException | DiskFault | UncheckedIOException e) {
            throw new IllegalArgumentException(
                    "the TLS settings for the identity provider cannot be used: " + e.getMessage(), e);
        }
    }

    /// JKS begins with its magic number, and PKCS #12 with the tag of a long ASN.1 sequence.
    private static boolean isKeystore(byte[] file) {
        return file.length > 1 && (file[0] == (byte) 0xfe && file[1] == (byte) 0xed || file[0] == 0x30 && file[1] < 0);
    }

    private static Endpoint readProxy(String text) {
        if (text.isEmpty()) return null;
        Matcher url = PROXY_URL.matcher(text);
        if (!url.matches() || Integer.parseInt(url.group(3)) > PORT_MAX) {
            // The text is not quoted, because people put passwords into the URLs of proxies.
            throw new IllegalArgumentException("the proxy for the identity provider (" + PROXY
                    + ") must have the form http://HOST:PORT, without a user name or password");
        }
        return new Endpoint(url.group(1) != null ? url.group(1) : url.group(2), Integer.parseInt(url.group(3)));
    }

    private static Map<String, String> readParameters(String text) {
        var parameters = new LinkedHashMap<String, String>();
        String subject = "the parameters for the identity provider (" + PARAMETERS + ") ";
        for (String each : text.isBlank() ? new String[0] : text.split("&")) {
            String[] pair = each.split("=", 2);
            String name = pair[0].strip();
            if (pair.length < 2 || name.isEmpty()) {
                throw new IllegalArgumentException(subject + "must have the form NAME=VALUE&NAME=VALUE");
            }
            if (RESERVED.contains(name)) throw new IllegalArgumentException(subject + "cannot replace " + name);
            if (parameters.put(name, pair[1].strip()) != null) {
                throw new IllegalArgumentException(subject + "have " + name + " twice");
            }
        }
        return Collections.unmodifiableMap(parameters);
    }

    Web.Route route(int connectTimeoutMs, int readTimeoutMs) {
        return new Web.Route(tls, proxy, connectTimeoutMs, readTimeoutMs);
    }

    /// To be added to each request that begins a login, such as Auth0's `audience`.
    public Map<String, String> parameters() {
        return parameters;
    }
}
