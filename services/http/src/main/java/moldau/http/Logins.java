package moldau.http;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import moldau.base.os.Periodic;
import moldau.http.PasswordCheck.Credentials;
import moldau.http.ServiceMemory.Charge;
import moldau.http.TokenAccess.Claims;
import moldau.http.oidc.TokenHandler.AccessToken;

/// The callers of one listener, and their clients. A browser comes with a cookie, a program with a password or a bearer
/// token, and an anonymous caller with only an address. Brokers decide whether a password is right, and a login ends
/// as soon as its password is no longer valid.
///
/// A login is small and its clients are not, so the clients of idle callers are closed while their logins stay. Each
/// method that returns clients keeps them open until its request ends.
///
/// @param <T> the clients, and whatever else a service keeps for a caller
public final class Logins<T extends Logins.Clients> implements AutoCloseable {
    /// The memory reserved per request, for its thread's stack and its buffers.
    private static final int REQUEST_BYTES = 16 << 10;
    /// The memory reserved per caller, for the event loops and connections of its admin clients and producer.
    private static final int CLIENTS_BYTES = 256 << 10;
    private static final int LOGINS_MAX = 1_000;
    private static final int REQUESTS_OF_USER_MAX = 256;
    private static final Duration CLIENTS_IDLE = Duration.ofMinutes(5);
    static final Duration COOKIE_IDLE = Duration.ofHours(1);
    static final Duration COOKIE_LIFE = Duration.ofHours(12);
    /// How long a verified Basic password is cached before a broker verifies it again.
    private static final Duration TRUST = Duration.ofMinutes(1);
    /// The name of this login mechanism in the audit log.
    private static final String BY_TOKEN = "bearer token";
    private static final long SWEEP_MS = 10_000;
    /// The connections that were made with a token are closed soon after it has expired.
    private static final long TOKEN_SWEEP_MS = 1_000;

    /// Creates the Kafka clients of a user who authenticates with a password.
    public interface Users {
        /// Creates clients without connecting them.
        ///
        /// @param address the caller's address, from [Callers]
        /// @return one set of clients for each SASL mechanism that the password may be meant for
        List<CallerClients> of(String user, String password, String address);
    }

    /// How callers authenticate and get their Kafka clients.
    ///
    /// @param users null if the listener accepts no passwords
    /// @param tokens null if the listener accepts no tokens
    /// @param anybody creates the clients of an anonymous caller from its address; null if anonymous callers are
    ///     refused
    public record Access(Callers addresses, Users users, TokenAccess tokens, Function<String, CallerClients> anybody) {
        public Access(Callers addresses, Users users, Function<String, CallerClients> anybody) {
            this(addresses, users, null, anybody);
        }

        public boolean authenticates() {
            return users != null || tokens != null;
        }
    }

    /// The identity that brokers see on a caller's Kafka connections. Only callers with the same owner may share
    /// clients or consumers.
    ///
    /// @param user empty for an anonymous caller
    /// @param groups the groups in the caller's token, see [TokenAccess.Claims]
    /// @param login the id of a browser's single sign-on, empty for a program's tokens, and null without a token
    /// @param listener the Kafka listener that accepts the caller's tokens; null without a token
    public record Owner(String user, Set<String> groups, String login, String listener) {
        boolean hasToken() {
            return login != null;
        }
    }

    /// An admitted caller.
    ///
    /// @param address the host for which brokers authorize the caller's connections
    /// @param at creates this user's Kafka clients for a given caller address
    /// @param isValid turns false when the user is removed, or gets another password
    public record Identity(Owner owner, String address, Function<String, CallerClients> at, BooleanSupplier isValid) {
        /// A caller without a token.
        Identity(String user, String address, Function<String, CallerClients> at, BooleanSupplier isValid) {
            this(new Owner(user, Set.of(), null, null), address, at, isValid);
        }

        public String user() {
            return owner.user;
        }
    }

    private record TokenKey(Owner owner, String address) {}

    /// A service's resources for one caller, such as Kafka clients.
    public interface Clients {
        void close();
    }

    /// One caller's session. Its fields are guarded by the lock of the enclosing [Logins].
    private final class Login {
        final Identity identity;
        final boolean hasCookie;
        long provenNanos = System.nanoTime();
        long usedNanos = provenNanos;
        int requests;
        /// Set once the password was found invalid. A browser's login does not come back if the password does.
        boolean isRevoked;
        /// Both are null while the clients are closed.
        T clients;
        Charge charge;

        Login(Identity identity, boolean hasCookie) {
            this.identity = identity;
            this.hasCookie = hasCookie;
        }

        boolean isIdleFor(Duration time) {
            return requests == 0 && System.nanoTime() - usedNanos >= time.toNanos();
        }

        boolean isTrusted() {
            if (isRevoked) return false;
            long age = System.nanoTime() - provenNanos;
            if (hasCookie) return age < COOKIE_LIFE.toNanos() && !isIdleFor(COOKIE_IDLE);
            return identity.user().isEmpty() || age < TRUST.toNanos();
        }
    }

    private final Access access;
    private final ServiceMemory memory;
    private final Function<Identity, T> opener;
    private final PasswordCheck passwords;
    private final CallerTokens tokens = new CallerTokens();
    private final Periodic sweeper;
    private final int openMax;
    /// Salts the password hashes that serve as cache keys, so that a key cannot be computed from a guessed password.
    private final String salt = HttpListener.random();
    /// All sessions, the least recently used first.
    private final LinkedHashMap<Object, Login> known = new LinkedHashMap<>(16, 0.75f, true);
    /// Clients that are to be closed, which may block and so happens without the lock.
    private final List<Runnable> closing = new ArrayList<>();
    private boolean isClosed;

    /// @param opener creates a caller's clients, and must not connect them yet
    public Logins(Access access, ServiceContext context, Function<Identity, T> opener) {
        this.access = access;
        this.memory = context.memory();
        this.opener = opener;
        this.passwords = new PasswordCheck(access.users);
        this.openMax = Math.clamp(memory.totalBytes() / 8 / CLIENTS_BYTES, 8, 256);
        long sweepMs = access.tokens == null ? SWEEP_MS : TOKEN_SWEEP_MS;
        this.sweeper = new Periodic(context.guard("logins"), () -> sweepMs, this::closeIdle).start();
    }

    public T ofAnybody(Call call) {
        if (access.anybody == null) throw unauthenticated();
        String address = access.addresses.sharedAddress(call);
        return enter(call, "at " + address, new Identity("", address, access.anybody, () -> true), false);
    }

    /// Authenticates the request's `Authorization` header, and returns that caller's clients.
    ///
    /// @throws Refusal with 401 if the credentials are not valid
    public T ofProgram(Call call) throws InterruptedException {
        if (call.bearerToken() != null) return ofBearer(call, call.bearerToken());
        String header = call.header("Authorization");
        Credentials given = Credentials.inHeader(header);
        if (given == null || access.users == null) throw unauthenticated();
        String address = access.addresses.sharedAddress(call);
        String key = "basic " + digest(salt + address + " " + header);
        Identity identity = trusted(key);
        if (identity == null) {
            identity = audited(call, given.user(), passwords.check(given, address, () -> trusted(key)));
            if (identity == null) throw unauthenticated();
            prove(key, identity, false);
        }
        return enter(call, key, identity, false);
    }

    /// Verifies the request's bearer token, and returns the caller's clients. A streamed response ends when this token
    /// expires, even if the caller has a newer one.
    private T ofBearer(Call call, String token) {
        if (access.tokens == null) throw unauthenticated();
        var named = new AtomicReference<>("");
        Claims claims;
        try {
            claims = access.tokens.check(token, named::set);
        } catch (Refusal e) {
            if (e.status() == 401) call.audit().loginFailed(named.get(), BY_TOKEN, e.getMessage());
            throw e;
        }
        var owner = new Owner(claims.user(), claims.groups(), "", claims.listener());
        if (tokens.of(owner) == null) call.audit().loggedIn(owner.user, BY_TOKEN);
        var given = new AccessToken(token, claims.expiresMs());
        call.lastsUntil(given::hasExpired);
        return enter(call, owner, given);
    }

    /// Returns the clients of a single sign-on session. A streamed response continues for as long as the browser
    /// presents fresh tokens to this node.
    T ofSingleSignOn(Call call, String login, String token, Claims claims) {
        var owner = new Owner(claims.user(), claims.groups(), login, claims.listener());
        call.lastsUntil(() -> tokens.of(owner) == null);
        return enter(call, owner, new AccessToken(token, claims.expiresMs()));
    }

    private T enter(Call call, Owner owner, AccessToken token) {
        tokens.add(owner, token);
        String address = access.addresses.sharedAddress(call);
        var identity = new Identity(owner, address,
                at -> access.tokens.of(owner, tokens.authentication(owner), at), () -> true);
        return enter(call, new TokenKey(owner, address), identity, false);
    }

    /// Ends the streams and closes the clients of a browser's single sign-on.
    void end(String login) {
        tokens.forget(owner -> login.equals(owner.login));
        List<Object> keys;
        synchronized (this) {
            keys = known.keySet().stream()
                    .filter(each -> each instanceof TokenKey key && login.equals(key.owner.login)).toList();
        }
        keys.forEach(this::forget);
    }

    /// @return null if the request has no cookie of a login
    public T ofBrowser(Call call) {
        Identity identity = byCookie(call);
        return identity == null ? null : enter(call, cookieKey(call), identity, true);
    }

    public boolean isLoggedIn(Call call) {
        return byCookie(call) != null;
    }

    /// Returns the identity of the session cookie, or null. While permissions depend on the host, a cookie is valid
    /// only from the address that logged in.
    private Identity byCookie(Call call) {
        Identity identity = trusted(cookieKey(call));
        boolean hasMoved = identity != null && access.addresses.addressesMatter()
                && !identity.address.equals(access.addresses.address(call));
        return hasMoved ? null : identity;
    }

    /// Verifies a password, and sets the session cookie.
    ///
    /// @return false if the password is wrong
    public boolean logIn(Call call, String user, String password) throws InterruptedException {
        Identity identity = audited(call, user,
                passwords.check(new Credentials(user, password), access.addresses.address(call), () -> null));
        if (identity == null) return false;
        forget(cookieKey(call));
        String cookie = HttpListener.random();
        prove("cookie " + cookie, identity, true);
        call.keep(cookieName(call), cookie);
        return true;
    }

    /// @param identity null if the password is wrong
    private static Identity audited(Call call, String user, Identity identity) {
        if (identity == null) call.audit().loginFailed(user, "password", "the user name or password is wrong");
        else call.audit().loggedIn(user, "password");
        return identity;
    }

    public void logOut(Call call) {
        if (trusted(cookieKey(call)) instanceof Identity identity) {
            call.audit().caller(identity.user());
            call.audit().loggedOut();
        }
        forget(cookieKey(call));
        call.keep(cookieName(call), "");
    }

    /// Browsers keep cookies by host, whatever the port.
    private static String cookieName(Call call) {
        return "moldau-" + call.port();
    }

    private static String cookieKey(Call call) {
        return "cookie " + call.cookie(cookieName(call));
    }

    Refusal unauthenticated() {
        return new Refusal(401, access.tokens == null ? "a valid user name and password are required"
                : access.users == null ? "a valid bearer token is required"
                : "a valid user name and password, or a bearer token, are required");
    }

    private static String digest(String text) {
        try {
            return HexFormat.of().formatHex(
                    MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    /// @return null if the caller has to authenticate
    private Identity trusted(String key) {
        Login login = find(key);
        if (login == null) return null;
        revokeIfInvalid(login);
        synchronized (this) {
            return login.isTrusted() ? login.identity : null;
        }
    }

    private synchronized Login find(Object key) {
        return known.get(key);
    }

    /// Called without the lock, because the check may hash the password.
    private void revokeIfInvalid(Login login) {
        if (!login.identity.isValid.getAsBoolean()) revoke(login);
    }

    private synchronized void revoke(Login login) {
        login.isRevoked = true;
    }

    /// Ends a browser's login after a broker has refused its password. Only that shows the end of a password that a
    /// plug-in checks.
    void refusedByBroker(Call call) {
        Login login = find(cookieKey(call));
        if (login != null) revoke(login);
    }

    private synchronized void prove(Object key, Identity identity, boolean hasCookie) {
        Login login = login(key, identity, hasCookie);
        login.provenNanos = System.nanoTime();
        login.isRevoked = false;
    }

    /// Returns the session for `key`, and creates it if needed. An existing one is never replaced, because requests may
    /// be using its clients.
    private Login login(Object key, Identity identity, boolean hasCookie) {
        if (isClosed) throw new Refusal(503, "the node is shutting down");
        if (known.containsKey(key)) return known.get(key);
        // Evict the sessions of programs first, because a program authenticates again without a person's help.
        removeIdle(each -> known.size() >= LOGINS_MAX && !each.hasCookie);
        removeIdle(_ -> known.size() >= LOGINS_MAX);
        known.put(key, new Login(identity, hasCookie));
        return known.get(key);
    }

    private T enter(Call call, Object key, Identity identity, boolean hasCookie) {
        call.audit().caller(identity.user());
        call.lastsWhile(identity.isValid);
        if (!call.charge().tryAdd(REQUEST_BYTES)) throw ServiceMemory.busy();
        try {
            synchronized (this) {
                // The browser may have logged out since its cookie was checked.
                if (hasCookie && !known.containsKey(key)) throw unauthenticated();
                Login login = login(key, identity, hasCookie);
                if (login.requests >= REQUESTS_OF_USER_MAX && !identity.user().isEmpty()) {
                    throw new Refusal(429, "you have " + REQUESTS_OF_USER_MAX + " requests in progress, which is the"
                            + " limit for one user");
                }
                if (login.clients == null) openClients(login);
                login.requests++;
                call.onEnd(() -> leave(login));
                return login.clients;
            }
        } finally {
            finishClosing();
        }
    }

    private void openClients(Login login) {
        if (known.values().stream().filter(each -> each.clients != null).count() >= openMax) {
            closeClients(known.values().stream().filter(each -> each.clients != null && each.requests == 0).findFirst()
                    .orElseThrow(() -> new Refusal(503, openMax + " callers have requests in progress, which is this"
                            + " node's limit; try again")));
        }
        T clients = opener.apply(login.identity);
        Charge charge = memory.open(ServiceMemory.Use.WORK);
        if (!charge.tryAdd(CLIENTS_BYTES)) throw ServiceMemory.busy();
        login.clients = clients;
        login.charge = charge;
    }

    private synchronized void leave(Login login) {
        login.requests--;
        login.usedNanos = System.nanoTime();
    }

    private void forget(Object key) {
        synchronized (this) {
            Login login = known.remove(key);
            if (login != null) closeClients(login);
        }
        finishClosing();
    }

    private void removeIdle(Predicate<Login> isDue) {
        for (var all = known.values().iterator(); all.hasNext(); ) {
            Login each = all.next();
            if (each.requests > 0 || !isDue.test(each)) continue;
            all.remove();
            closeClients(each);
        }
    }

    private void closeClients(Login login) {
        if (login.clients == null) return;
        closing.add(login.clients::close);
        login.charge.close();
        login.clients = null;
        login.charge = null;
    }

    private void finishClosing() {
        for (Runnable next = nextToClose(); next != null; next = nextToClose()) next.run();
    }

    private synchronized Runnable nextToClose() {
        return closing.isEmpty() ? null : closing.removeLast();
    }

    private synchronized List<Login> all() {
        return List.copyOf(known.values());
    }

    private void closeIdle() {
        tokens.forgetExpired();
        all().forEach(this::revokeIfInvalid);
        synchronized (this) {
            removeIdle(each -> each.isRevoked);
            removeIdle(each -> each.identity.owner.hasToken() && tokens.of(each.identity.owner) == null);
            removeIdle(each -> each.hasCookie ? !each.isTrusted() : each.isIdleFor(CLIENTS_IDLE));
            for (Login each : known.values()) if (each.isIdleFor(CLIENTS_IDLE)) closeClients(each);
        }
        finishClosing();
    }

    @Override
    public void close() {
        sweeper.close();
        synchronized (this) {
            isClosed = true;
            known.values().forEach(this::closeClients);
            known.clear();
        }
        finishClosing();
    }
}
