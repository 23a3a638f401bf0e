package moldau.http;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.wire.Errors;

/// Verifies a password by logging in to a broker. To slow down guessing, only a few checks run at a time, and a failed
/// one is delayed.
final class PasswordCheck {
    private static final int CHECKS_AT_ONCE = 4;
    private static final long WRONG_MS = 500;
    private static final String BASIC = "Basic ";

    record Credentials(String user, String password) {
        /// @return null unless the header has a user and a password by HTTP's Basic authentication
        static Credentials inHeader(String header) {
            if (!header.regionMatches(true, 0, BASIC, 0, BASIC.length())) return null;
            try {
                byte[] decoded = Base64.getDecoder().decode(header.substring(BASIC.length()).strip());
                String[] both = new String(decoded, StandardCharsets.UTF_8).split(":", 2);
                return both.length == 2 ? new Credentials(both[0], both[1]) : null;
            } catch (IllegalArgumentException _) {
                return null;
            }
        }

        /// Rejects empty credentials and control characters: SASL/PLAIN separates its fields by zero bytes, and JAAS
        /// ends a quoted text at a line break.
        boolean canBeSent() {
            return !user.isEmpty() && !password.isEmpty() && (user + password).chars().noneMatch(each -> each < ' ');
        }

        @Override
        public String toString() {
            return user;
        }
    }

    private final Logins.Users users;
    private final Semaphore turns = new Semaphore(CHECKS_AT_ONCE, true);

    PasswordCheck(Logins.Users users) {
        this.users = users;
    }

    /// @param proven returns the identity if a concurrent request has verified the same password while this one waited,
    ///     and otherwise null
    /// @return null if the password is wrong
    Logins.Identity check(Credentials given, String address, Supplier<Logins.Identity> proven)
            throws InterruptedException {
        if (!given.canBeSent()) return null;
        if (!turns.tryAcquire(10, TimeUnit.SECONDS)) {
            throw new Refusal(503, "too many users are authenticating at the same time; try again");
        }
        try {
            Logins.Identity known = proven.get();
            if (known != null) return known;
            List<CallerClients> mechanisms = users.of(given.user, given.password, address);
            for (int i = 0; i < mechanisms.size(); i++) {
                int mechanism = i;
                if (!isLetIn(mechanisms.get(i))) continue;
                return new Logins.Identity(given.user, address,
                        at -> users.of(given.user, given.password, at).get(mechanism),
                        mechanisms.get(i).passwordIsValid());
            }
            Thread.sleep(WRONG_MS);
            return null;
        } finally {
            turns.release();
        }
    }

    private static boolean isLetIn(CallerClients cluster) {
        try (cluster) {
            cluster.knock();
            return true;
        } catch (Refused e) {
            if (e.code() == Errors.SASL_AUTHENTICATION_FAILED && !e.isByTls()) return false;
            throw new Refusal(503, (e.isByTls() ? "The node does not trust the certificate of a broker: " : "")
                    + e.words());
        } catch (Unreachable e) {
            throw new Refusal(503, e.getMessage());
        }
    }
}
