package moldau.http;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.Semaphore;
import java.util.regex.Pattern;
import moldau.base.Printable;
import moldau.http.TokenAccess.Claims;
import moldau.http.oidc.Grant;
import moldau.http.oidc.IdentityProvider;
import moldau.http.oidc.IdentityProvider.Attempt;
import moldau.http.oidc.ProviderFailure;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs browsers in by OpenID Connect's authorization code flow with PKCE.
///
/// ```text
///   POST /api/login/begin    {"to": "topics"}           gives the provider's page, which leads back to /login
///   POST /api/login/finish   {"code", "state", "iss"}   gives the user, and the page that was asked for
///   POST /api/login/renew                               exchanges the refresh token
/// ```
///
/// A login is stored only in its browser's cookies, so any node behind a load balancer can serve any step of it. The
/// browser also decides when to renew, with one request at a time: if nodes did, two of them could send the same
/// refresh token, which providers take for a theft.
public final class SingleSignOn {
    private static final Logger LOG = LoggerFactory.getLogger(SingleSignOn.class);
    /// Tells the page that the token is `due` for renewal, or has `expired`, in which case the request had no effect.
    private static final String RENEW_HEADER = "Moldau-Renew";
    /// The name of this login mechanism in the audit log.
    private static final String MECHANISM = "OpenID Connect";
    private static final int PROVIDER_REQUESTS_MAX = 32;
    private static final int ENDED_MAX = 10_000;
    /// The name of a page with its query. Nothing that matches can lead to another site.
    private static final Pattern OWN_PAGE = Pattern.compile("[a-z0-9-]{0,64}(\\.html)?(\\?[!-~]{0,2000})?");

    /// @param url the console's address as browsers see it, without a path
    /// @param secret the client's, which all nodes share
    public record Setup(IdentityProvider provider, URI url, String secret) {
        @Override
        public String toString() {
            return "single sign-on for " + url;
        }
    }

    /// A login whose access token has just been verified.
    record Proof(String login, String token, Claims claims) {}

    /// @param refreshToken null if the login ends with its access token
    private record Session(String id, String user, long beganMs, String token, long renewMs, long expiresMs,
            String refreshToken) {
        static Session of(Map<String, Object> values) {
            return new Session((String) values.get("id"), (String) values.get("user"), (Long) values.get("began"),
                    (String) values.get("token"), (Long) values.get("renew"), (Long) values.get("expires"),
                    (String) values.get("refresh"));
        }

        Map<String, Object> values() {
            var values = new HashMap<String, Object>(Map.of("id", id, "user", user, "began", beganMs, "token", token,
                    "renew", renewMs, "expires", expiresMs));
            if (refreshToken != null) values.put("refresh", refreshToken);
            return values;
        }

        boolean isOver(long nowMs) {
            long idleMs = refreshToken == null ? 0 : Logins.COOKIE_IDLE.toMillis();
            return nowMs >= beganMs + Logins.COOKIE_LIFE.toMillis() || nowMs >= expiresMs + idleMs;
        }

        @Override
        public String toString() {
            return user;
        }
    }

    private interface ProviderRequest<T> {
        T send() throws ProviderFailure;
    }

    private final Setup setup;
    private final IdentityProvider provider;
    private final URI loginPage;
    private final TokenAccess tokens;
    private final Logins<?> logins;
    private final LoginAttempts attempts;
    private final SealedCookie sessions;
    /// Limit the concurrent requests to the provider, so that one that hangs cannot occupy all of the listener's
    /// threads. Anybody can try to log in, so logged-in users have separate permits.
    private final Semaphore newcomers = new Semaphore(PROVIDER_REQUESTS_MAX);
    private final Semaphore members = new Semaphore(PROVIDER_REQUESTS_MAX);
    /// The logins that have ended on this node, the oldest first. Other nodes refuse them when their tokens expire.
    private final SequencedSet<String> ended = new LinkedHashSet<>();

    SingleSignOn(Setup setup, TokenAccess tokens, Logins<?> logins) {
        this.setup = setup;
        this.provider = setup.provider;
        this.loginPage = setup.url.resolve("/login");
        this.tokens = tokens;
        this.logins = logins;
        this.attempts = new LoginAttempts(setup.url, setup.secret);
        this.sessions = new SealedCookie("session", setup.url, setup.secret);
    }

    void answerOn(Routes routes) {
        routes.post("/api/login/begin", this::begin).post("/api/login/finish", this::finish)
                .post("/api/login/renew", this::renew);
    }

    private void begin(Call call) throws IOException {
        String to = JsonBody.of(call.body()).text("to", "");
        if (!OWN_PAGE.matcher(to).matches()) throw new Refusal(400, "A login can only lead to a page of this console");
        String origin = call.header("Origin");
        String next;
        if (origin != null && !origin.equals(setup.url.toString())) {
            // Restart the login at the public URL. The provider redirects there, and a cookie set for this origin would
            // be missing.
            next = loginPage + "?to=" + URLEncoder.encode(to, StandardCharsets.UTF_8);
        } else {
            Attempt attempt = Attempt.random();
            next = ask(newcomers, () -> provider.loginPage(attempt, loginPage)).toString();
            attempts.add(call, attempt, to);
        }
        call.json(json -> json.writeStartObject().writeStringProperty("next", next).writeEndObject());
    }

    private void finish(Call call) throws IOException {
        JsonBody given = JsonBody.of(call.body());
        LoginAttempts.Begun begun;
        Session session;
        try {
            begun = attempts.take(call, given.text("state", ""));
            session = redeem(given, begun.attempt());
            sessions.write(call, session.values());
        } catch (Refusal e) {
            call.audit().loginFailed("", MECHANISM, e.getMessage());
            throw e;
        }
        end(sessionOf(call));
        logins.logOut(call);
        call.audit().loggedIn(session.user, MECHANISM);
        call.json(json -> json.writeStartObject().writeStringProperty("user", session.user)
                .writeStringProperty("to", begun.to()).writeEndObject());
    }

    /// @param given the query parameters of the provider's redirect
    private Session redeem(JsonBody given, Attempt attempt) {
        if (!given.text("iss", provider.issuer()).equals(provider.issuer())) {
            throw new Refusal(403, "The response comes from another identity provider");
        }
        String code = given.text("code", "");
        if (code.isBlank()) {
            throw new Refusal(403, "The identity provider did not log you in: " + Printable.escape(
                    given.text("error_description", given.text("error", "it gave no reason"))));
        }
        Grant grant = ask(newcomers, () -> provider.redeem(attempt, code, loginPage));
        return session(HttpListener.random(), System.currentTimeMillis(), grant);
    }

    /// @throws Refusal with 403 if brokers would not accept the access token
    private Session session(String id, long beganMs, Grant grant) {
        Claims claims;
        try {
            claims = tokens.check(grant.accessToken());
        } catch (Refusal e) {
            if (e.status() != 401) throw e;
            throw new Refusal(403, "The cluster does not accept the identity provider's access token: "
                    + e.getMessage());
        }
        long nowMs = System.currentTimeMillis();
        // The last third of the token's life is left for the renewal, and for every node to see the new token.
        return new Session(id, claims.user(), beganMs, grant.accessToken(),
                nowMs + (claims.expiresMs() - nowMs) / 3 * 2, claims.expiresMs(), grant.refreshToken());
    }

    private void renew(Call call) throws IOException {
        Session session = sessionOf(call);
        if (session == null) throw new Refusal(401, "log in first");
        // Another tab may have renewed the login while this one waited for its turn.
        if (isDue(session)) {
            try {
                sessions.write(call, renewed(session).values());
            } catch (Refusal e) {
                if (e.status() == 503) throw e;
                call.audit().loginFailed(session.user, MECHANISM, e.getMessage());
                forget(call);
                throw new Refusal(401, e.getMessage());
            }
        }
        call.json(json -> json.writeStartObject().writeEndObject());
    }

    private Session renewed(Session session) {
        // A node that is starting cannot check tokens, and must say so before the only refresh token is spent.
        try {
            tokens.check(session.token);
        } catch (Refusal e) {
            if (e.status() != 401) throw e;
        }
        Session renewed = session(session.id, session.beganMs,
                ask(members, () -> provider.refresh(session.refreshToken)));
        if (!renewed.user.equals(session.user)) throw new Refusal(403, "Your user name has changed");
        return renewed;
    }

    private static boolean isDue(Session session) {
        return session.refreshToken != null && System.currentTimeMillis() >= session.renewMs;
    }

    /// Whether the browser has a login that is valid, or that it can try to renew.
    boolean isLoggedIn(Call call) {
        return sessionOf(call) != null;
    }

    /// @return null if the browser has no login
    /// @throws Refusal with 401 if its token is not valid
    Proof proof(Call call) {
        Session session = sessionOf(call);
        if (session == null) return null;
        call.audit().caller(session.user);
        if (isDue(session)) call.with(RENEW_HEADER, "due");
        try {
            return new Proof(session.id, session.token, tokens.check(session.token));
        } catch (Refusal e) {
            if (e.status() == 401 && isDue(session)) call.with(RENEW_HEADER, "expired").audit().expectedRefusal();
            throw e;
        }
    }

    private Session sessionOf(Call call) {
        Map<String, Object> values = sessions.read(call);
        Session session = values == null ? null : Session.of(values);
        if (session == null || session.isOver(System.currentTimeMillis())) return null;
        synchronized (ended) {
            return ended.contains(session.id) ? null : session;
        }
    }

    /// Ends the browser's login on this node, and has the browser drop it.
    void forget(Call call) {
        end(sessionOf(call));
        sessions.clear(call);
    }

    private void end(Session session) {
        if (session == null) return;
        synchronized (ended) {
            ended.add(session.id);
            if (ended.size() > ENDED_MAX) ended.removeFirst();
        }
        logins.end(session.id);
    }

    /// Also ends the login at the provider, if that can be reached.
    ///
    /// @return the provider's page to which the browser must go next; null if there is none
    URI logOut(Call call) {
        Session session = sessionOf(call);
        forget(call);
        if (session == null) return null;
        call.audit().caller(session.user);
        call.audit().loggedOut();
        try {
            return ask(members, () -> provider.logoutPage(revoke(session), loginPage));
        } catch (Refusal e) {
            LOG.warn("The identity provider did not learn that {} logged out: {}", Printable.escape(session.user),
                    e.getMessage());
            return null;
        }
    }

    /// Returns an ID token for the provider's logout page, or null. The cookie has no room for one, so it comes from a
    /// last refresh.
    private String revoke(Session session) throws ProviderFailure {
        if (session.refreshToken == null) return null;
        try {
            Grant last = provider.refresh(session.refreshToken);
            provider.revoke(last.refreshToken());
            return last.idToken();
        } catch (ProviderFailure e) {
            if (e.isRefusal()) return null;
            throw e;
        }
    }

    /// @throws Refusal with 403 if the provider refuses the request, and with 503 if it is unavailable
    private static <T> T ask(Semaphore turns, ProviderRequest<T> request) {
        if (!turns.tryAcquire()) {
            throw new Refusal(503, "Too many logins are waiting for the identity provider; try again");
        }
        try {
            return request.send();
        } catch (ProviderFailure e) {
            String why = e.getMessage();
            throw new Refusal(e.isRefusal() ? 403 : 503, Character.toUpperCase(why.charAt(0)) + why.substring(1));
        } finally {
            turns.release();
        }
    }
}
