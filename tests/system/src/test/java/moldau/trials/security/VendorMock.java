package moldau.trials.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.oauth2.sdk.pkce.CodeChallenge;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.util.URLUtils;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import moldau.base.tls.Authority;
import moldau.trials.security.Vendor.Trait;

/// An identity provider on loopback that behaves as a [Vendor]. Its certificate is from a private CA, its keys are
/// behind a redirect, and its first response to a token request says that it is busy.
final class VendorMock implements AutoCloseable {
    static final String SECRET = "the~secret.of_the-console-in-tests";
    private static final String DISCOVERY = "/.well-known/openid-configuration";
    private static final int LIFE_SECONDS = 600;

    private record Reply(int status, Map<String, ?> body, String location) {
        static Reply of(Map<String, ?> body) {
            return new Reply(200, body, null);
        }

        static Reply error(int status, String code) {
            return new Reply(status, Map.of("error", code), null);
        }

        static Reply to(String location) {
            return new Reply(302, Map.of(), location);
        }
    }

    final String origin;
    /// The file with the CA's certificate.
    final String ca;
    /// The client of each refresh and of each revocation.
    final List<String> refreshed = new CopyOnWriteArrayList<>();
    final List<String> revoked = new CopyOnWriteArrayList<>();
    /// How long the first access token of a browser's login lasts.
    volatile int firstSeconds = LIFE_SECONDS;
    volatile boolean isDown;

    private final Vendor vendor;
    private final HttpsServer server;
    private final RSAKey key = new RSAKeyGenerator(2_048).keyID("one").keyUse(KeyUse.SIGNATURE).generate();
    /// The request that began a login, by its present code or refresh token.
    private final Map<String, Map<String, String>> logins = new HashMap<>();
    private boolean hasBeenBusy;

    VendorMock(Vendor vendor, Path dir) throws IOException, GeneralSecurityException, JOSEException {
        this.vendor = vendor;
        Pems company = Pems.in(dir, vendor.name());
        ca = company.trust().get("ssl.truststore.location");
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls(company.authority())));
        server.createContext("/", this::respond);
        origin = "https://127.0.0.1:" + server.getAddress().getPort();
        server.start();
    }

    static SSLContext tls(Authority authority) throws IOException, GeneralSecurityException {
        Authority.Issued own = authority.issue(Authority.Spec.of("CN=provider", "127.0.0.1"));
        var store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry("own", own.keys().getPrivate(), new char[0], new Certificate[] {own.certificate()});
        var keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(store, new char[0]);
        var context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return context;
    }

    /// Opens a page as a browser would, and returns where it leads.
    URI visit(String url) {
        URI page = URI.create(url);
        Reply reply = reply(page.getPath(), form(page.getRawQuery()));
        assertEquals(302, reply.status, url);
        return URI.create(reply.location);
    }

    static Map<String, String> form(String text) {
        var form = new HashMap<String, String>();
        URLUtils.parseParameters(text).forEach((name, values) -> form.put(name, values.getFirst()));
        return form;
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            Map<String, String> asked = form(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            if (exchange.getRequestHeaders().getFirst("Authorization") instanceof String basic) {
                String[] pair = new String(Base64.getDecoder().decode(basic.split(" ")[1]), UTF_8).split(":");
                asked.putAll(form("client_id=" + pair[0] + "&client_secret=" + pair[1]));
            }
            Reply reply = reply(exchange.getRequestURI().getPath(), asked);
            if (reply.location != null) exchange.getResponseHeaders().set("Location", reply.location);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(reply.status, 0);
            exchange.getResponseBody().write(JSONObjectUtils.toJSONString(reply.body).getBytes(UTF_8));
        }
    }

    private synchronized Reply reply(String path, Map<String, String> asked) {
        if (isDown) return Reply.error(503, "temporarily_unavailable");
        if (path.endsWith(DISCOVERY)) return describe(path.replace(DISCOVERY, "").replaceFirst(".*/", ""));
        return switch (path) {
            case "/certs" -> Reply.to("keys");
            case "/keys" -> Reply.of(new JWKSet(key).toJSONObject());
            case "/authorize" ->
                    Reply.to(asked.get("redirect_uri") + "?code=" + keep(asked) + "&state=" + asked.get("state"));
            case "/device" -> Reply.of(Map.of("device_code", keep(asked), "user_code", "ABCD",
                    "verification_uri", origin + "/confirm", "expires_in", LIFE_SECONDS, "interval", 1));
            case "/busy-token" -> busyOnce(asked);
            case "/token" -> token(asked);
            case "/revoke" -> {
                revoked.add(logins.remove(asked.get("token")).get("client_id"));
                yield Reply.of(Map.of());
            }
            case "/logout" -> asked.keySet().containsAll(vendor.logoutParameters())
                    ? Reply.to(asked.get(vendor.logoutParameters().getLast())) : Reply.error(400, "invalid_request");
            default -> Reply.error(404, "not_found");
        };
    }

    private Reply describe(String client) {
        var all = new HashMap<String, Object>(Map.of("issuer", origin + vendor.issuerPath(client),
                "jwks_uri", origin + "/certs", "subject_types_supported", List.of("public")));
        if (vendor == Vendor.KUBERNETES) return Reply.of(all);
        all.putAll(Map.of("authorization_endpoint", origin + "/authorize", "token_endpoint", origin + "/busy-token"));
        if (vendor.has(Trait.DEVICE_FLOW)) all.put("device_authorization_endpoint", origin + "/device");
        if (vendor.has(Trait.LOGOUT)) all.put("end_session_endpoint", origin + "/logout");
        if (vendor.has(Trait.REVOCATION)) all.put("revocation_endpoint", origin + "/revoke");
        if (vendor.has(Trait.REQUIRES_PKCE)) all.put("code_challenge_methods_supported", List.of("plain", "S256"));
        return Reply.of(all);
    }

    private String keep(Map<String, String> login) {
        String handle = UUID.randomUUID().toString();
        logins.put(handle, login);
        return handle;
    }

    private Reply busyOnce(Map<String, String> asked) {
        if (hasBeenBusy) return token(asked);
        hasBeenBusy = true;
        return Reply.error(503, "temporarily_unavailable");
    }

    private Reply token(Map<String, String> asked) {
        if (!asked.getOrDefault("client_secret", SECRET).equals(SECRET)) return Reply.error(401, "invalid_client");
        if (asked.get("grant_type").equals("client_credentials")) return Reply.of(tokens(asked, LIFE_SECONDS));
        if (asked.containsKey("refresh_token")) return refresh(asked);
        boolean isDevice = asked.containsKey("device_code");
        String code = asked.get(isDevice ? "device_code" : "code");
        Map<String, String> login = logins.get(code);
        if (login == null || !isProved(login, asked.get("code_verifier"))) return Reply.error(400, "invalid_grant");
        if (isDevice && login.put("polled", "") == null) {
            return Reply.error(vendor.pendingStatus, "authorization_pending");
        }
        logins.remove(code);
        Map<String, Object> tokens = tokens(login, isDevice ? LIFE_SECONDS : firstSeconds);
        // The command goes by this field, and so renews its login soon.
        if (isDevice) tokens.put("expires_in", 2);
        if (!vendor.has(Trait.NEEDS_OFFLINE_ACCESS) || login.get("scope").contains("offline_access")) {
            tokens.put("refresh_token", keep(login));
        }
        return Reply.of(tokens);
    }

    private boolean isProved(Map<String, String> login, String verifier) {
        if (verifier == null) return !login.containsKey("code_challenge") && !vendor.has(Trait.REQUIRES_PKCE);
        return CodeChallenge.compute(CodeChallengeMethod.S256, new CodeVerifier(verifier)).getValue()
                .equals(login.get("code_challenge"));
    }

    private Reply refresh(Map<String, String> asked) {
        Map<String, String> login = logins.get(asked.get("refresh_token"));
        if (login == null) return Reply.error(400, "invalid_grant");
        if (vendor.has(Trait.REFRESH_NEEDS_SCOPE) && !login.get("scope").equals(asked.get("scope"))) {
            return Reply.error(400, "invalid_request");
        }
        Map<String, Object> tokens = tokens(login, LIFE_SECONDS);
        if (!vendor.has(Trait.KEEPS_REFRESH_TOKEN)) {
            tokens.put("refresh_token", keep(logins.remove(asked.get("refresh_token"))));
        }
        refreshed.add(login.get("client_id"));
        return Reply.of(tokens);
    }

    private Map<String, Object> tokens(Map<String, String> login, int seconds) {
        String client = login.get("client_id");
        Map<String, Object> claims = vendor.claims(login);
        return new HashMap<>(Map.of("token_type", "Bearer", "expires_in", seconds,
                "access_token", claims.isEmpty() ? "opaque" : signed(client, seconds, claims),
                "id_token", signed(client, LIFE_SECONDS,
                        Map.of("sub", vendor.user, "aud", client, "nonce", login.getOrDefault("nonce", "")))));
    }

    /// An access token that needs no login.
    ///
    /// @param changes replace the vendor's usual claims
    String accessToken(int seconds, Map<String, Object> changes) {
        var claims = new HashMap<>(vendor.claims(Map.of()));
        claims.putAll(changes);
        return signed("", seconds, claims);
    }

    private String signed(String client, int seconds, Map<String, Object> claims) {
        long now = System.currentTimeMillis() / 1_000;
        var all = new HashMap<String, Object>(
                Map.of("iss", origin + vendor.issuerPath(client), "iat", now, "exp", now + seconds));
        all.putAll(claims);
        var token = new JWSObject(new JWSHeader.Builder(JWSAlgorithm.RS256).keyID("one").build(), new Payload(all));
        try {
            token.sign(new RSASSASigner(key));
        } catch (JOSEException e) {
            throw new AssertionError(e);
        }
        return token.serialize();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
