package moldau.analytics.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.util.Base64;
import moldau.analytics.collect.RequestLimit;
import moldau.analytics.collect.TrustedProxies;
import moldau.http.Answerer;
import moldau.http.Call;
import moldau.http.Refusal;

/// Protects routes with HTTP Basic authentication, which needs no cookie and also suits scripts.
/// The user name is ignored.
final class DashboardPassword {
    private static final String SCHEME = "Basic ";
    private static final int FAILURES_PER_ADDRESS = 10;
    private static final int FAILURES_IN_TOTAL = 1_000;

    private final byte[] password;
    private final TrustedProxies proxies;
    private final RequestLimit failures = new RequestLimit(FAILURES_PER_ADDRESS, FAILURES_IN_TOTAL);

    DashboardPassword(String password, TrustedProxies proxies) {
        if (password.isEmpty()) throw new IllegalArgumentException("the password of the dashboard is empty");
        this.password = password.getBytes(UTF_8);
        this.proxies = proxies;
    }

    Answerer guard(Answerer answerer) {
        return call -> {
            check(call);
            answerer.answer(call);
        };
    }

    private synchronized void check(Call call) {
        String header = call.header("Authorization");
        if (header != null) {
            String address = proxies.client(call.client(), call.headerValues(TrustedProxies.FORWARDED_FOR));
            long nowMs = System.currentTimeMillis();
            // The right password is refused too. Otherwise the limit would not slow down guessing.
            if (!failures.hasRoom(address, nowMs)) {
                call.with("Retry-After", "60");
                throw new Refusal(429, "Too many wrong passwords. Try again in a minute");
            }
            if (MessageDigest.isEqual(given(header), password)) return;
            failures.tryAcquire(address, nowMs);
        }
        call.with("WWW-Authenticate", "Basic realm=\"Moldau analytics\", charset=\"UTF-8\"");
        throw new Refusal(401, "The dashboard needs its password, with any user name");
    }

    private static byte[] given(String header) {
        if (!header.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) return new byte[0];
        try {
            String pair = new String(Base64.getDecoder().decode(header.substring(SCHEME.length()).strip()), UTF_8);
            return pair.substring(pair.indexOf(':') + 1).getBytes(UTF_8);
        } catch (IllegalArgumentException e) {
            return new byte[0];
        }
    }
}
