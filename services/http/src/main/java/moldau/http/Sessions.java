package moldau.http;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import moldau.client.Refused;
import moldau.client.Unreachable;

/// Who looks at a console that lets in only who has a password. Brokers say whether it is right; whoever logged
/// in asks everything by their own name, and is found again by a cookie. Programs send their password each time.
///
/// ```text
///   POST /api/login    {"user": "bob", "password": "..."}
///   POST /api/logout
/// ```
public final class Sessions implements AutoCloseable {
    /// The cluster as one user asks it.
    public interface Entry {
        /// Asks nobody yet.
        ///
        /// @param address of the caller, as [Callers] gives it
        /// @return one for each way in which the password may be meant
        List<CallerClients> of(String user, String password, String address);
    }

    private static final String LOGIN = "login";
    private static final int SESSIONS_MAX = 100;
    private static final long IDLE_NANOS = Duration.ofHours(1).toNanos();
    private static final long LIFE_NANOS = Duration.ofHours(12).toNanos();
    /// Guessing passwords is slow: so many at a time, and each wrong one takes so long.
    private static final int LOGINS_AT_ONCE = 4;
    private static final long WRONG_MS = 500;

    /// A password that a program keeps sending is shown to a broker again after this.
    private static final long TRUST_NANOS = Duration.ofMinutes(1).toNanos();
    private static final String BASIC = "Basic ";

    /// A program authenticates again by itself, so its session ends before a person's session does.
    private static final Comparator<Session> FIRST_TO_END = Comparator.<Session, Boolean>comparing(
            each -> !each.isOfProgram).thenComparing((one, other) -> Long.signum(one.usedNanos - other.usedNanos));

    private static final class Session {
        final CallerClients cluster;
        final Routes routes;
        /// Brokers authorize the session's connections for this address.
        final String address;
        final boolean isOfProgram;
        final long bornNanos = System.nanoTime();
        long usedNanos = bornNanos;
        volatile long provenNanos = bornNanos;

        Session(CallerClients cluster, Routes routes, String address, boolean isOfProgram) {
            this.address = address;
            this.isOfProgram = isOfProgram;
            this.cluster = cluster;
            this.routes = routes;
        }

        boolean isOver(long now) {
            return now - usedNanos > IDLE_NANOS || now - bornNanos > LIFE_NANOS;
        }
    }

    private final Entry entry;
    private final Callers callers;
    private final Function<CallerClients, Routes> apis;
    /// Makes a key of a password that nobody can make who guesses it.
    private final String salt = HttpListener.random();
    private final Semaphore places = new Semaphore(LOGINS_AT_ONCE);
    private final Map<String, Session> sessions = new HashMap<>();

    /// @param apis what a user is answered
    public Sessions(Entry entry, Callers callers, Function<CallerClients, Routes> apis) {
        this.callers = callers;
        this.entry = entry;
        this.apis = apis;
    }

    /// Adds all that is asked by name.
    public Routes answerOn(Routes routes) {
        return routes.post("/api/login", this::login)
                .post("/api/logout", this::logout)
                .get("/api/*", this::answer)
                .post("/api/*", this::answer);
    }

    /// Leads who has not logged in to the page for that; scripts and styles are no secret.
    public Answerer guard(Answerer files) {
        return call -> {
            String name = call.path().substring(1);
            boolean isPage = name.indexOf('.') < 0 || name.endsWith(".html");
            if (!isPage || name.equals(LOGIN) || find(call) != null) files.answer(call);
            else call.lead(LOGIN + "?to=" + URLEncoder.encode(name + call.search(), StandardCharsets.UTF_8));
        };
    }

    private void answer(Call call) throws Exception {
        Session session = find(call);
        if (session == null) throw new Refusal(401, "log in first");
        callers.checkBrokers(call);
        session.routes.answer(call);
    }

    /// Browsers keep cookies by host, whatever the port.
    private static String cookie(Call call) {
        return "moldau-" + call.port();
    }

    /// A cookie does not carry the permissions of one host to another host: the user has to log in again there.
    ///
    /// @return null if there is none
    private Session find(Call call) {
        Session session = find(call.cookie(cookie(call)));
        boolean hasMoved = session != null && callers.addressesMatter()
                && !session.address.equals(callers.address(call));
        return hasMoved ? null : session;
    }

    private Session find(String key) {
        if (key == null) return null;
        synchronized (sessions) {
            Session session = sessions.get(key);
            long now = System.nanoTime();
            if (session == null || session.isOver(now)) return null;
            session.usedNanos = now;
            return session;
        }
    }

    /// The cluster as whoever asks: a program by the Basic authentication of HTTP, or a browser by its cookie.
    ///
    /// @throws Refusal with 401 if it is nobody
    public CallerClients caller(Call call) throws InterruptedException {
        String header = call.header("Authorization");
        Session session = header == null ? find(call) : ofProgram(header, callers.sharedAddress(call));
        if (session == null) throw new Refusal(401, "a valid user name and password are required");
        return session.cluster;
    }

    /// @return null if the password is not right
    private Session ofProgram(String header, String address) throws InterruptedException {
        if (!header.regionMatches(true, 0, BASIC, 0, BASIC.length())) return null;
        String[] both = new String(Base64.getDecoder().decode(header.substring(BASIC.length()).strip()),
                StandardCharsets.UTF_8).split(":", 2);
        if (both.length < 2 || both[0].isEmpty() || both[1].isEmpty()) return null;
        String key = digest(salt + address + " " + header);
        Session known = find(key);
        if (known != null && System.nanoTime() - known.provenNanos < TRUST_NANOS) return known;
        CallerClients cluster = admit(both[0], both[1], address);
        if (cluster == null) return null;
        Session session = begin(key, new Session(cluster, apis.apply(cluster), address, true));
        session.provenNanos = System.nanoTime();
        return session;
    }

    private static String digest(String text) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256")
                    .digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    /// As [#enter], at a pace at which guessing does not pay.
    private CallerClients admit(String user, String password, String address) throws InterruptedException {
        if (!places.tryAcquire(10, TimeUnit.SECONDS)) throw new Refusal(503,
                "too many users are authenticating at the same time; try again");
        try {
            CallerClients cluster = enter(user, password, address);
            if (cluster == null) TimeUnit.MILLISECONDS.sleep(WRONG_MS);
            return cluster;
        } finally {
            places.release();
        }
    }

    private void login(Call call) throws IOException, InterruptedException {
        Given given = Given.of(call.body());
        String user = given.text("user");
        String address = callers.address(call);
        CallerClients cluster = admit(user, given.text("password"), address);
        if (cluster == null) throw new Refusal(403, "The user name or password is incorrect");
        end(call);
        String key = HttpListener.random();
        begin(key, new Session(cluster, apis.apply(cluster), address, false));
        call.keep(cookie(call), key).json(json -> {
            json.writeStartObject();
            json.writeStringProperty("user", user);
            json.writeEndObject();
        });
    }

    /// @return null if no broker lets the user in
    private CallerClients enter(String user, String password, String address) {
        for (CallerClients each : entry.of(user, password, address)) {
            try {
                each.knock();
                return each;
            } catch (Refused e) {
                each.close();
                if (e.isByTls()) {
                    throw new Refusal(503, "The node does not trust the certificate of a broker: " + e.words());
                }
            } catch (Unreachable | Refusal e) {
                each.close();
                throw new Refusal(503, e.getMessage());
            }
        }
        return null;
    }

    /// @return the session that has this key: an earlier one stays, since requests may be using it
    private Session begin(String key, Session session) {
        var over = new ArrayList<Session>();
        Session earlier;
        synchronized (sessions) {
            long now = System.nanoTime();
            sessions.values().removeIf(each -> each.isOver(now) && over.add(each));
            if (sessions.size() >= SESSIONS_MAX && !sessions.containsKey(key)) {
                over.add(sessions.remove(Collections.min(sessions.keySet(),
                        Comparator.comparing(sessions::get, FIRST_TO_END))));
            }
            earlier = sessions.putIfAbsent(key, session);
        }
        if (earlier != null) over.add(session);
        for (Session each : over) each.cluster.close();
        if (earlier != null) return earlier;
        Thread.ofVirtual().name("session").start(() -> outlive(key, session));
        return session;
    }

    /// Who closes the browser never says goodbye.
    private void outlive(String key, Session session) {
        try {
            while (true) {
                TimeUnit.NANOSECONDS.sleep(IDLE_NANOS / 4);
                synchronized (sessions) {
                    if (sessions.get(key) != session) return;
                    if (!session.isOver(System.nanoTime())) continue;
                    sessions.remove(key);
                }
                session.cluster.close();
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void end(Call call) {
        Session session;
        synchronized (sessions) {
            session = sessions.remove(call.cookie(cookie(call)));
        }
        if (session != null) session.cluster.close();
    }

    private void logout(Call call) throws IOException {
        end(call);
        call.keep(cookie(call), "").json(json -> {
            json.writeStartObject();
            json.writeEndObject();
        });
    }

    @Override
    public void close() {
        synchronized (sessions) {
            for (Session each : sessions.values()) each.cluster.close();
            sessions.clear();
        }
    }
}
