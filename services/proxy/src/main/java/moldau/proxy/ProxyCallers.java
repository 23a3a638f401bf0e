package moldau.proxy;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import moldau.client.Refused;
import moldau.http.Call;
import moldau.http.CallerClients;
import moldau.http.HttpListener;
import moldau.wire.Errors;

/// Authenticates requests, and keeps the clients of a bounded number of callers. Brokers decide whether a password is
/// right.
final class ProxyCallers implements AutoCloseable {
    private static final int CALLERS_MAX = Math.clamp(Runtime.getRuntime().maxMemory() / (16 << 20), 8, 128);
    private static final int REQUESTS_OF_USER_MAX = 256;
    private static final long IDLE_NANOS = Duration.ofMinutes(5).toNanos();
    /// A password that a caller keeps sending is shown to a broker again after this time.
    private static final long TRUST_NANOS = Duration.ofMinutes(1).toNanos();
    /// Guessing passwords is slow: only a few are checked at a time, and each wrong one takes a while.
    private static final int CHECKS_AT_ONCE = 4;
    private static final long WRONG_MS = 500;
    private static final String BASIC = "Basic ";

    /// A caller, and what is known of its use. The lock of [ProxyCallers] guards the fields.
    static final class Known {
        final ProxyCaller caller;
        private int requests;
        private long usedNanos;
        private long provenNanos;

        private Known(ProxyCaller caller) {
            this.caller = caller;
        }
    }

    private final RestProxy.Access access;
    private final String salt = HttpListener.random();
    private final Semaphore checks = new Semaphore(CHECKS_AT_ONCE, true);
    /// By a digest of address and credentials, the least recently used first.
    private final LinkedHashMap<String, Known> known = new LinkedHashMap<>(16, 0.75f, true);
    private boolean isClosed;

    ProxyCallers(RestProxy.Access access) {
        this.access = access;
    }

    /// Begins a request, which [#leave] must end.
    Known enter(Call call) throws InterruptedException {
        access.addresses().checkBrokers(call);
        String address = access.addresses().sharedAddress(call);
        String header = call.header("Authorization");
        if (header == null && access.anybody() == null) throw unauthenticated();
        if (header != null && access.users() == null) {
            throw new ProxyError(ProxyError.FORBIDDEN, "this listener cannot check passwords; send no Authorization"
                    + " header, or use https on a node with a SASL_SSL listener");
        }
        String key = header == null ? address : digest(salt + address + " " + header);
        Known found = trusted(key);
        if (found != null) return found;
        if (header == null) return keep(key, new ProxyCaller("", access.anybody().apply(address), access.anybody()));
        if (!checks.tryAcquire(10, TimeUnit.SECONDS)) {
            throw new ProxyError(ProxyError.UNAVAILABLE, "too many users are authenticating; try again");
        }
        try {
            found = trusted(key);
            return found != null ? found : keep(key, authenticated(header, address));
        } finally {
            checks.release();
        }
    }

    private static ProxyError unauthenticated() {
        return new ProxyError(ProxyError.NOT_AUTHENTICATED, "a valid user name and password are required");
    }

    private ProxyCaller authenticated(String header, String address) throws InterruptedException {
        String[] both = userAndPassword(header);
        List<CallerClients> mechanisms = access.users().of(both[0], both[1], address);
        for (int i = 0; i < mechanisms.size(); i++) {
            CallerClients cluster = mechanisms.get(i);
            int mechanism = i;
            try {
                cluster.admin().describeCluster();
                return new ProxyCaller(both[0], cluster, at -> access.users().of(both[0], both[1], at).get(mechanism));
            } catch (RuntimeException e) {
                cluster.close();
                boolean isWrong = e instanceof Refused refused && !refused.isByTls()
                        && refused.code() == Errors.SASL_AUTHENTICATION_FAILED;
                if (!isWrong) throw e;
            }
        }
        Thread.sleep(WRONG_MS);
        throw unauthenticated();
    }

    private static String[] userAndPassword(String header) {
        if (!header.regionMatches(true, 0, BASIC, 0, BASIC.length())) throw unauthenticated();
        try {
            byte[] decoded = Base64.getDecoder().decode(header.substring(BASIC.length()).strip());
            String[] both = new String(decoded, StandardCharsets.UTF_8).split(":", 2);
            // PLAIN separates its fields by zero bytes, and JAAS ends a quoted text at a line break.
            boolean isPlainText = String.join("", both).chars().noneMatch(each -> each < ' ');
            if (both.length == 2 && !both[0].isEmpty() && !both[1].isEmpty() && isPlainText) return both;
        } catch (IllegalArgumentException _) {
            // The header is not Base64.
        }
        throw unauthenticated();
    }

    private static String digest(String text) {
        try {
            return HexFormat.of().formatHex(
                    MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    private synchronized Known trusted(String key) {
        Known found = known.get(key);
        if (found == null) return null;
        return found.caller.user().isEmpty() || System.nanoTime() - found.provenNanos < TRUST_NANOS ? use(found) : null;
    }

    private Known use(Known found) {
        if (found.requests >= REQUESTS_OF_USER_MAX && !found.caller.user().isEmpty()) {
            throw new ProxyError(ProxyError.TOO_MANY, "you have " + REQUESTS_OF_USER_MAX + " requests in progress,"
                    + " which is the limit for one user");
        }
        found.requests++;
        return found;
    }

    /// An earlier caller with the same key stays, because requests may be using its clients.
    private Known keep(String key, ProxyCaller fresh) {
        var unused = new ArrayList<>(List.of(fresh));
        try {
            synchronized (this) {
                if (isClosed) throw new ProxyError(ProxyError.UNAVAILABLE, "the node is shutting down");
                Known found = known.get(key);
                if (found == null) {
                    unused.addAll(removeIdle(_ -> known.size() >= CALLERS_MAX));
                    if (known.size() >= CALLERS_MAX) {
                        throw new ProxyError(ProxyError.UNAVAILABLE, CALLERS_MAX + " callers have requests in"
                                + " progress, which is this node's limit; try again");
                    }
                    found = new Known(unused.removeFirst());
                    known.put(key, found);
                }
                found.provenNanos = System.nanoTime();
                return use(found);
            }
        } finally {
            unused.forEach(ProxyCaller::close);
        }
    }

    synchronized void leave(Known caller) {
        caller.requests--;
        caller.usedNanos = System.nanoTime();
    }

    private synchronized List<ProxyCaller> removeIdle(Predicate<Known> isDue) {
        var removed = new ArrayList<ProxyCaller>();
        known.values().removeIf(each -> each.requests == 0 && isDue.test(each) && removed.add(each.caller));
        return removed;
    }

    void closeIdle() {
        removeIdle(each -> System.nanoTime() - each.usedNanos > IDLE_NANOS).forEach(ProxyCaller::close);
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        known.values().forEach(each -> each.caller.close());
        known.clear();
    }
}
