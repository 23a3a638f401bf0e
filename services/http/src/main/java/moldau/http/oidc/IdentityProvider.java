package moldau.http.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.AuthorizationGrant;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.GeneralException;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.RefreshTokenGrant;
import com.nimbusds.oauth2.sdk.Request;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.TokenRevocationRequest;
import com.nimbusds.oauth2.sdk.auth.ClientAuthentication;
import com.nimbusds.oauth2.sdk.auth.ClientAuthenticationMethod;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.device.DeviceAuthorizationRequest;
import com.nimbusds.oauth2.sdk.device.DeviceAuthorizationSuccessResponse;
import com.nimbusds.oauth2.sdk.device.DeviceCodeGrant;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallenge;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.token.RefreshToken;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.LogoutRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import com.nimbusds.openid.connect.sdk.validators.IDTokenValidator;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import moldau.base.Printable;
import moldau.base.fault.WebFault;
import moldau.client.net.Wait;
import moldau.wire.sasl.ProviderHttp;
import moldau.wire.sasl.ProviderHttp.Retry;

/// A client of an OpenID Connect provider. Every method may block. The provider's endpoints are discovered with the
/// first request, so it need not be up when a node starts.
public final class IdentityProvider {
    private static final Duration DISCOVERY_LIFE = Duration.ofHours(1);
    private static final Duration TOKEN_LIFE_MAX = Duration.ofDays(365);
    /// What RFC 8628 adds to the time between two polls when the provider asks to slow down.
    private static final int SLOWER_SECONDS = 5;
    private static final Pattern THIS_MACHINE = Pattern.compile("localhost|127(\\.\\d+){3}|\\[::1]");

    /// The secrets of one login by the authorization code flow, which only its browser keeps.
    public record Attempt(String state, String nonce, String verifier) {
        public static Attempt random() {
            return new Attempt(new State().getValue(), new Nonce().getValue(), new CodeVerifier().getValue());
        }
    }

    private record Discovered(OIDCProviderMetadata endpoints, IDTokenValidator idTokens, long atNanos) {}

    private final Issuer issuer;
    private final ClientID client;
    private final Secret secret;
    private final Scope scope;
    private final ProviderTransport transport;
    private volatile Discovered discovered;

    /// @param secret null for a public client
    /// @param scope what logins ask for, separated by spaces
    /// @throws IllegalArgumentException if the issuer is not a URL to which tokens may be sent
    public IdentityProvider(String issuer, String clientId, String secret, String scope, ProviderTransport transport) {
        safeUrl(issuer);
        this.issuer = new Issuer(issuer);
        this.client = new ClientID(clientId);
        this.secret = secret == null ? null : new Secret(secret);
        this.scope = Scope.parse(scope);
        this.scope.add("openid");
        this.transport = transport;
    }

    /// @throws IllegalArgumentException unless tokens that are sent there are encrypted, or stay on this machine
    public static URI safeUrl(String text) {
        URI url = URI.create(text);
        if (isSafe(url)) return url;
        throw new IllegalArgumentException("'" + text + "' must be an https URL, or an http URL of this machine");
    }

    private static boolean isSafe(URI url) {
        if (url.getHost() == null || url.getRawUserInfo() != null) return false;
        return "https".equals(url.getScheme())
                || "http".equals(url.getScheme()) && THIS_MACHINE.matcher(url.getHost()).matches();
    }

    public String issuer() {
        return issuer.getValue();
    }

    /// The page on which a person logs in, and from which the browser returns to `redirect` with a code.
    public URI loginPage(Attempt attempt, URI redirect) throws ProviderFailure {
        var request = new AuthenticationRequest.Builder(ResponseType.CODE, scope, client, redirect)
                .endpointURI(endpoint(endpoints().getAuthorizationEndpointURI(), "authorization"))
                .state(new State(attempt.state)).nonce(new Nonce(attempt.nonce))
                .codeChallenge(new CodeVerifier(attempt.verifier), CodeChallengeMethod.S256);
        transport.parameters().forEach(request::customParameter);
        return request.build().toURI();
    }

    /// Exchanges a code for tokens, and checks by the ID token that they belong to this attempt.
    public Grant redeem(Attempt attempt, String code, URI redirect) throws ProviderFailure {
        Grant grant = ask(new AuthorizationCodeGrant(new AuthorizationCode(code), redirect,
                new CodeVerifier(attempt.verifier)), Map.of(), Retry.IF_UNUSED);
        if (grant.idToken() == null) throw new ProviderFailure("invalid_token", "the provider issued no ID token");
        try {
            discover().idTokens.validate(SignedJWT.parse(grant.idToken()), new Nonce(attempt.nonce));
            return grant;
        } catch (KeySourceException e) {
            throw unavailable(e.getMessage());
        } catch (BadJOSEException | JOSEException | java.text.ParseException e) {
            throw new ProviderFailure("invalid_token", "the provider's ID token is not valid: " + e.getMessage());
        }
    }

    /// A provider that does not rotate refresh tokens issues no new one, and the result then has the given one.
    public Grant refresh(String refreshToken) throws ProviderFailure {
        Grant grant = refresh(new RefreshTokenGrant(new RefreshToken(refreshToken)));
        return grant.refreshToken() != null ? grant
                : new Grant(grant.accessToken(), grant.lifetimeMs(), refreshToken, grant.idToken());
    }

    /// Entra ID learns from the scope which API the new token is for. Other providers refuse a scope that they have not
    /// granted in full, and are then asked without one.
    private Grant refresh(RefreshTokenGrant grant) throws ProviderFailure {
        try {
            if (scope.size() > 1) return ask(grant, Map.of("scope", scope.toString()), Retry.IF_UNUSED);
        } catch (ProviderFailure e) {
            if (!e.is("invalid_scope")) throw e;
        }
        return ask(grant, Map.of(), Retry.IF_UNUSED);
    }

    /// Logs in by the device flow (RFC 8628), and waits until the person has confirmed or the code has expired.
    ///
    /// @param prompt is given the page to open, and the code that the person must see or type there
    public Grant logInByDevice(BiConsumer<URI, String> prompt) throws ProviderFailure {
        List<CodeChallengeMethod> offered = endpoints().getCodeChallengeMethods();
        CodeVerifier verifier =
                offered != null && offered.contains(CodeChallengeMethod.S256) ? new CodeVerifier() : null;
        Map<String, String> proof = verifier == null ? Map.of() : Map.of("code_verifier", verifier.getValue());
        DeviceAuthorizationSuccessResponse started = beginDeviceFlow(verifier);
        URI page = started.getVerificationURIComplete();
        prompt.accept(page != null ? page : started.getVerificationURI(), started.getUserCode().getValue());
        long pauseSeconds = Math.max(1, started.getInterval());
        Wait wait = Wait.inRealTime().upTo(TimeUnit.SECONDS.toMillis(started.getLifetime()));
        while (wait.every(TimeUnit.SECONDS.toMillis(pauseSeconds)).again()) {
            try {
                return ask(new DeviceCodeGrant(started.getDeviceCode()), proof, Retry.NEVER);
            } catch (ProviderFailure e) {
                if (e.is("slow_down") || !e.isRefusal()) pauseSeconds += SLOWER_SECONDS;
                else if (!e.is("authorization_pending")) throw e;
            }
        }
        throw new ProviderFailure("expired_token", "the code expired before the login was confirmed");
    }

    /// @param verifier null without PKCE, which the standard does not have in this flow but Keycloak can require
    private DeviceAuthorizationSuccessResponse beginDeviceFlow(CodeVerifier verifier) throws ProviderFailure {
        var request = new DeviceAuthorizationRequest.Builder(client).scope(scope)
                .endpointURI(endpoint(endpoints().getDeviceAuthorizationEndpointURI(), "device authorization"));
        transport.parameters().forEach(request::customParameter);
        if (verifier != null) {
            request.customParameter("code_challenge_method", CodeChallengeMethod.S256.getValue()).customParameter(
                    "code_challenge", CodeChallenge.compute(CodeChallengeMethod.S256, verifier).getValue());
        }
        try {
            return DeviceAuthorizationSuccessResponse.parse(send(request.build(), Retry.ALWAYS));
        } catch (ParseException e) {
            throw unavailable("its response cannot be parsed: " + e.getMessage());
        }
    }

    /// Makes a refresh token useless.
    ///
    /// @return false if the provider offers no way to do that
    public boolean revoke(String refreshToken) throws ProviderFailure {
        URI at = endpoints().getRevocationEndpointURI();
        if (at == null) return false;
        var token = new RefreshToken(refreshToken);
        send(secret == null ? new TokenRevocationRequest(endpoint(at, "revocation"), client, token)
                : new TokenRevocationRequest(endpoint(at, "revocation"), authentication(), token), Retry.ALWAYS);
        return true;
    }

    /// The page that ends the person's session at the provider; null if it has none.
    ///
    /// @param idToken may be null, in which case providers ask the person to confirm
    public URI logoutPage(String idToken, URI redirect) throws ProviderFailure {
        URI at = endpoints().getEndSessionEndpointURI();
        if (at == null) return null;
        try {
            URI page = new LogoutRequest(endpoint(at, "logout"), idToken == null ? null : SignedJWT.parse(idToken),
                    null, client, redirect, null, null).toURI();
            // Cognito has its own name for the address to return to. Others ignore a parameter that they do not know.
            return URI.create(page + "&logout_uri=" + URLEncoder.encode(redirect.toString(), UTF_8));
        } catch (java.text.ParseException _) {
            return logoutPage(null, redirect);
        }
    }

    private Grant ask(AuthorizationGrant grant, Map<String, String> parameters, Retry retry) throws ProviderFailure {
        URI at = endpoint(endpoints().getTokenEndpointURI(), "token");
        TokenRequest.Builder request = secret == null ? new TokenRequest.Builder(at, client, grant)
                : new TokenRequest.Builder(at, authentication(), grant);
        parameters.forEach(request::customParameter);
        try {
            OIDCTokens tokens = OIDCTokenResponse.parse(send(request.build(), retry)).getOIDCTokens();
            long seconds = Math.clamp(tokens.getAccessToken().getLifetime(), 0, TOKEN_LIFE_MAX.toSeconds());
            return new Grant(tokens.getAccessToken().getValue(), seconds * 1_000,
                    tokens.getRefreshToken() == null ? null : tokens.getRefreshToken().getValue(),
                    tokens.getIDTokenString());
        } catch (ParseException _) {
            // The parser's message could quote a token.
            throw unavailable("its response holds no tokens");
        }
    }

    private ClientAuthentication authentication() throws ProviderFailure {
        List<ClientAuthenticationMethod> offered = endpoints().getTokenEndpointAuthMethods();
        return offered == null || offered.contains(ClientAuthenticationMethod.CLIENT_SECRET_BASIC)
                ? new ClientSecretBasic(client, secret) : new ClientSecretPost(client, secret);
    }

    private HTTPResponse send(Request request, Retry retry) throws ProviderFailure {
        HTTPResponse response;
        try {
            response = transport.post(request.toHTTPRequest(), retry);
        } catch (WebFault e) {
            throw unavailable(e.getMessage());
        }
        if (response.indicatesSuccess()) return response;
        ErrorObject error = ErrorObject.parse(response);
        // An overloaded provider, or a proxy in front of it, must not end anybody's login.
        int status = response.getStatusCode();
        if (error.getCode() == null || status >= 500 || status == 429) {
            throw unavailable("it responded with HTTP status " + status);
        }
        throw new ProviderFailure(error.getCode(), "the identity provider refused with " + Printable.escape(
                error.getCode() + (error.getDescription() == null ? "" : " (" + error.getDescription() + ")")));
    }

    private URI endpoint(URI url, String name) throws ProviderFailure {
        if (url == null) throw unavailable("it has no " + name + " endpoint");
        if (!isSafe(url)) throw unavailable("its " + name + " endpoint does not use https");
        return url;
    }

    private OIDCProviderMetadata endpoints() throws ProviderFailure {
        return discover().endpoints;
    }

    /// Returns the provider's cached discovery document, and refreshes it when it is old. If the refresh fails, the old
    /// one stays in use.
    private Discovered discover() throws ProviderFailure {
        Discovered known = discovered;
        if (known != null && System.nanoTime() - known.atNanos < DISCOVERY_LIFE.toNanos()) return known;
        try {
            var endpoints = OIDCProviderMetadata.parse(transport.get(ProviderHttp.discoveryUrl(issuer())));
            if (!issuer.equals(endpoints.getIssuer())) {
                throw new GeneralException("it calls itself " + endpoints.getIssuer());
            }
            discovered = new Discovered(endpoints, validator(endpoint(endpoints.getJWKSetURI(), "JWKS")),
                    System.nanoTime());
        } catch (WebFault | MalformedURLException | GeneralException e) {
            if (known == null) throw unavailable(e.getMessage());
            discovered = new Discovered(known.endpoints, known.idTokens, System.nanoTime());
        }
        return discovered;
    }

    private IDTokenValidator validator(URI keys) throws MalformedURLException {
        var source = JWKSourceBuilder.<SecurityContext>create(keys.toURL(), transport).refreshAheadCache(false).build();
        return new IDTokenValidator(issuer, client,
                new JWSVerificationKeySelector<>(JWSAlgorithm.Family.SIGNATURE, source), null);
    }

    private ProviderFailure unavailable(String why) {
        return ProviderFailure.unusable(
                "the identity provider at " + issuer + " cannot be used: " + Printable.escape(String.valueOf(why)));
    }
}
