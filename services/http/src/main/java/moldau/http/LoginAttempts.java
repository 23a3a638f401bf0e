package moldau.http;

import java.net.URI;
import java.time.Duration;
import java.util.Map;
import moldau.http.oidc.IdentityProvider.Attempt;

/// The logins that a browser has begun at the identity provider. Each has a cookie of its own, because several tabs may
/// log in at the same time.
final class LoginAttempts {
    private static final Duration LIFE = Duration.ofMinutes(30);
    /// A request's headers are limited, so the oldest attempts are dropped when the others take this much.
    private static final int COOKIE_CHARS_MAX = 2_500;

    /// @param to the page that was asked for
    record Begun(Attempt attempt, String to) {}

    private final SealedCookie cookies;

    LoginAttempts(URI site, String secret) {
        this.cookies = new SealedCookie("attempt", site, secret);
    }

    void add(Call call, Attempt attempt, String to) {
        int chars = 0;
        // Browsers send their oldest cookie first.
        for (SealedCookie each : cookies.variants(call).reversed()) {
            chars += each.text(call).length();
            if (chars > COOKIE_CHARS_MAX) each.clear(call);
        }
        Map<String, Object> values = Map.of("state", attempt.state(), "nonce", attempt.nonce(),
                "verifier", attempt.verifier(), "to", to, "began", System.currentTimeMillis());
        cookieOf(attempt.state()).write(call, values);
    }

    /// Returns the attempt that the provider has responded to, which the browser then drops.
    ///
    /// @throws Refusal if this browser has begun none with that state
    Begun take(Call call, String state) {
        SealedCookie cookie = cookieOf(state);
        Map<String, Object> kept = cookie.read(call);
        if (kept == null || !kept.get("state").equals(state)
                || System.currentTimeMillis() - (Long) kept.get("began") > LIFE.toMillis()) {
            throw new Refusal(403, "This login was not started in this browser, or is no longer valid; try again");
        }
        cookie.clear(call);
        return new Begun(new Attempt(state, (String) kept.get("nonce"), (String) kept.get("verifier")),
                (String) kept.get("to"));
    }

    private SealedCookie cookieOf(String state) {
        return cookies.variant(Integer.toHexString(state.hashCode()));
    }
}
