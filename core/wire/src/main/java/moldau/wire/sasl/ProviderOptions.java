package moldau.wire.sasl;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import moldau.base.Web;
import moldau.base.http.RouteOptions;

/// What an identity provider needs beyond its URL. As in Apache Kafka, the `ssl.*` options of a JAAS entry say whom to
/// trust. A node's settings and the options of `moldau login` are translated to the same names.
public final class ProviderOptions {
    public static final String PROXY = "moldau.oidc.proxy";
    public static final String PARAMETERS = "moldau.oidc.parameters";

    /// OAuth parameters that users may not override, because that would break a login or its protection.
    private static final Set<String> RESERVED = Set.of("client_id", "client_secret", "code", "code_challenge",
            "code_challenge_method", "code_verifier", "grant_type", "nonce", "redirect_uri", "response_mode",
            "response_type", "scope", "state");

    private final Web.Route route;
    private final Map<String, String> parameters;

    /// Blocks, because it reads the truststore.
    ///
    /// @param files gives the bytes of a file
    /// @throws IllegalArgumentException if an option cannot be used
    public ProviderOptions(Map<String, String> options, Function<String, byte[]> files) {
        this.route = new RouteOptions("the identity provider").tls(options)
                .proxy(PROXY, options.getOrDefault(PROXY, "")).read(files);
        this.parameters = readParameters(options.getOrDefault(PARAMETERS, ""));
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
        return route.withTimeouts(connectTimeoutMs, readTimeoutMs);
    }

    /// To be added to each request that begins a login, such as Auth0's `audience`.
    public Map<String, String> parameters() {
        return parameters;
    }
}
