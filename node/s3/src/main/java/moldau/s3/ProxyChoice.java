package moldau.s3;

import java.math.BigInteger;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.base.Addresses;
import moldau.base.Endpoint;
import moldau.base.settings.Secret;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Chooses the HTTP proxy for a bucket. The first of these counts: the bucket's setting, the JVM's proxy for the
/// scheme, `HTTPS_PROXY` for `https`, and then `http.proxyHost` and `HTTP_PROXY` for either scheme.
///
/// Amazon's client can read these too, but it knows neither networks nor subdomains in `NO_PROXY`.
final class ProxyChoice {
    private static final Logger LOG = LoggerFactory.getLogger(ProxyChoice.class);
    private static final Pattern URL = Pattern.compile("(?i)(?:(https?)://)?(?:([^:]*)(?::(.*))?@)?"
            + "(?:\\[([\\p{XDigit}:.]+)]|([\\w.-]+))(?::(\\d{1,5}))?/?");
    private static final Pattern NETWORK = Pattern.compile("(.+)/(\\d{1,3})");
    private static final int PORT_MAX = 65_535;

    /// @param user null, like the password, if the proxy needs no login
    record HttpProxy(String scheme, String host, int port, String user, Secret password) {}

    private final Endpoint configured;
    private final Map<String, String> environment;

    /// @param configured null if the bucket's settings name no proxy
    ProxyChoice(Endpoint configured, Map<String, String> environment) {
        this.configured = configured;
        this.environment = environment;
        for (String name : List.of("https_proxy", "http_proxy")) {
            if (configured != null || variable(name).isEmpty() || ofVariable(name).isPresent()) continue;
            // It may be meant for other programs. The text is not quoted, because it may have a password.
            LOG.warn("{} is ignored, because it does not have the form http://[USER:PASSWORD@]HOST:PORT",
                    name.toUpperCase(Locale.ROOT));
        }
    }

    Optional<HttpProxy> of(String scheme, String host) {
        if (configured != null) {
            return Optional.of(new HttpProxy("http", configured.host(), configured.port(), null, null));
        }
        String bare = host.toLowerCase(Locale.ROOT).replaceAll("[\\[\\]]", "");
        if (isExempt(bare)) return selectedByJvm(scheme, bare);
        return selectedByJvm(scheme, bare)
                .or(() -> scheme.equals("https") ? ofVariable("https_proxy") : Optional.empty())
                .or(() -> ofProperties("http")).or(() -> ofVariable("http_proxy"));
    }

    /// Returns the proxy at this address if it has a login. No other server that asks may get that.
    Optional<HttpProxy> loginAt(String host, int port) {
        return Stream.of(ofProperties("https"), parse(variable("https_proxy")), ofProperties("http"),
                        parse(variable("http_proxy"))).flatMap(Optional::stream)
                .filter(it -> it.user != null && it.host.equalsIgnoreCase(host) && it.port == port).findFirst();
    }

    private Optional<HttpProxy> selectedByJvm(String scheme, String host) {
        ProxySelector selector = ProxySelector.getDefault();
        if (selector == null) return Optional.empty();
        return selector.select(URI.create(scheme + "://" + (host.contains(":") ? "[" + host + "]" : host))).stream()
                .limit(1).filter(it -> it.type() == Proxy.Type.HTTP).map(it -> (InetSocketAddress) it.address())
                .map(at -> loginAt(at.getHostString(), at.getPort())
                        .orElse(new HttpProxy("http", at.getHostString(), at.getPort(), null, null))).findFirst();
    }

    private static Optional<HttpProxy> ofProperties(String scheme) {
        String host = System.getProperty(scheme + ".proxyHost", "");
        if (host.isBlank()) return Optional.empty();
        String user = System.getProperty(scheme + ".proxyUser");
        return Optional.of(new HttpProxy("http", host, Integer.getInteger(scheme + ".proxyPort", usualPort(scheme)),
                user, user == null ? null : new Secret(System.getProperty(scheme + ".proxyPassword", ""))));
    }

    private Optional<HttpProxy> ofVariable(String name) {
        return parse(variable(name));
    }

    private static Optional<HttpProxy> parse(String text) {
        Matcher url = URL.matcher(text);
        if (!url.matches()) return Optional.empty();
        String scheme = url.group(1) == null ? "http" : url.group(1).toLowerCase(Locale.ROOT);
        int port = url.group(6) == null ? usualPort(scheme) : Integer.parseInt(url.group(6));
        if (port > PORT_MAX) return Optional.empty();
        String host = url.group(4) != null ? url.group(4) : url.group(5);
        if (url.group(2) == null) return Optional.of(new HttpProxy(scheme, host, port, null, null));
        return Optional.of(new HttpProxy(scheme, host, port, decoded(url.group(2)),
                new Secret(url.group(3) == null ? "" : decoded(url.group(3)))));
    }

    private static int usualPort(String scheme) {
        return scheme.equals("https") ? 443 : 80;
    }

    /// A plus sign, and a percent sign that begins no escape, stand for themselves.
    private static String decoded(String text) {
        return URLDecoder.decode(
                text.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    private String variable(String name) {
        return Stream.of(name.toUpperCase(Locale.ROOT), name).map(each -> environment.getOrDefault(each, "").strip())
                .filter(value -> !value.isEmpty()).findFirst().orElse("");
    }

    private boolean isExempt(String host) {
        String entries = System.getProperty("http.nonProxyHosts", "") + "," + variable("no_proxy");
        return Stream.of(entries.toLowerCase(Locale.ROOT).split("[,|\\s]+")).filter(entry -> !entry.isEmpty())
                .anyMatch(entry -> covers(entry, host));
    }

    /// An entry is a network, or a name with its subdomains. A name may have asterisks, and its port is ignored.
    private static boolean covers(String entry, String host) {
        Matcher network = NETWORK.matcher(entry);
        if (network.matches()) return isIn(network.group(1), Integer.parseInt(network.group(2)), host);
        String name = entry.replaceFirst("^(?:\\[(.*)]|([^:]*))(?::\\d+)?$", "$1$2").replaceFirst("^\\.", "");
        return host.matches("(.*\\.)?"
                + Stream.of(name.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining(".*")));
    }

    private static boolean isIn(String network, int prefixBits, String host) {
        byte[] first = Addresses.bytes(network);
        byte[] address = Addresses.bytes(host);
        if (first == null || address == null || first.length != address.length) return false;
        return new BigInteger(1, first).xor(new BigInteger(1, address)).bitLength()
                <= first.length * Byte.SIZE - prefixBits;
    }
}
