package moldau.swap.trials;

import java.io.IOException;
import java.net.URL;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.internals.secured.BasicOAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.internals.secured.ClaimValidationUtils;
import org.apache.kafka.common.security.oauthbearer.internals.secured.ConfigurationUtils;
import org.apache.kafka.common.security.oauthbearer.internals.secured.JaasOptionsUtils;
import org.apache.kafka.common.security.oauthbearer.internals.secured.Retry;
import org.apache.kafka.common.security.oauthbearer.internals.secured.SerializedJwt;
import org.apache.kafka.common.security.oauthbearer.internals.secured.UnretryableException;
import org.apache.kafka.common.security.oauthbearer.internals.unsecured.OAuthBearerUnsecuredJws;

/// Makes the calls to Apache's internal OAuth classes that a registry client's providers of tokens make.
final class RegistryOauthProgram {
    /// Nothing connects to it.
    private static final String ENDPOINT = "https://127.0.0.1/token";

    private RegistryOauthProgram() {}

    static void main() {
        var settings = new ConfigurationUtils(Map.of("id", " shop ", "blank", " ", "url", ENDPOINT));
        say(() -> settings.validateString("id") + " " + settings.validateString("scope", false));
        say(() -> settings.validateString("blank"));
        say(() -> settings.validateUrl("url"));
        System.setProperty("org.apache.kafka.sasl.oauthbearer.allowed.urls", ENDPOINT);
        URL url = settings.validateUrl("url");
        var options = new JaasOptionsUtils(new HashMap<>(Map.of("clientId", "shop")));
        say(() -> options.validateString("clientId") + " " + options.shouldCreateSSLSocketFactory(url) + " "
                + (options.createSSLSocketFactory().getDefaultCipherSuites().length > 0));

        var attempts = new AtomicInteger();
        say(() -> new Retry<String>(1, 60_000).execute(() -> {
            if (attempts.incrementAndGet() < 3) throw new ExecutionException(new IOException("busy"));
            return "attempt " + attempts;
        }));
        say(() -> new Retry<String>(60_000, 60_000).execute(() -> {
            throw new UnretryableException(new IOException("a wrong secret"));
        }));

        say(() -> read("{\"sub\":\"shop\",\"exp\":2000000000,\"scope\":[\"write\",\"read\"]}"));
        say(() -> read("{\"exp\":2000000000,\"scope\":[]}"));
        say(() -> read("no JSON"));
        say(() -> new SerializedJwt("opaque"));
    }

    @SuppressWarnings("unchecked")
    private static String read(String json) {
        String jwt = "e30." + Base64.getUrlEncoder().withoutPadding().encodeToString(json.getBytes()) + ".c2ln";
        Map<String, Object> claims = OAuthBearerUnsecuredJws.toMap(new SerializedJwt(jwt).getPayload());
        OAuthBearerToken token = new BasicOAuthBearerToken(jwt,
                ClaimValidationUtils.validateScopes("scope", (List<String>) claims.get("scope")),
                ClaimValidationUtils.validateExpiration("exp", ((Number) claims.get("exp")).longValue() * 1_000),
                ClaimValidationUtils.validateSubject(
                        ClaimValidationUtils.validateClaimNameOverride("sub", "sub"), (String) claims.get("sub")),
                ClaimValidationUtils.validateIssuedAt("iat", null));
        return token.principalName() + " " + new TreeSet<>(token.scope()) + " " + token.lifetimeMs();
    }

    private static void say(Callable<?> call) {
        try {
            System.out.println(call.call());
        } catch (Exception refused) {
            System.out.println(refused.getClass().getSimpleName());
        }
    }
}
