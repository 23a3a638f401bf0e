package moldau.http;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;

/// Gives each caller of the console and the schema registry routes that use the caller's own clients. Where the
/// listener takes passwords, it adds the routes by which a browser logs in and out:
///
/// ```text
///   POST /api/login    {"user": "bob", "password": "..."}
///   POST /api/logout
/// ```
public final class CallerRoutes implements AutoCloseable {
    private static final String LOGIN = "login";

    private final class Caller implements Logins.Clients {
        private final CallerClients cluster;
        private Routes routes;

        Caller(Logins.Identity identity) {
            cluster = identity.at().apply(identity.address());
        }

        synchronized Routes routes() {
            if (routes == null) routes = apis.apply(cluster);
            return routes;
        }

        @Override
        public void close() {
            cluster.close();
        }
    }

    private final Callers addresses;
    private final boolean needsPassword;
    private final Function<CallerClients, Routes> apis;
    private final Logins<Caller> logins;

    /// @param access either for users or for anybody
    /// @param apis what a caller is answered below `/api`
    public CallerRoutes(Logins.Access access, ServiceContext context, Function<CallerClients, Routes> apis) {
        assert access.users() == null != (access.anybody() == null) : access;
        this.addresses = access.addresses();
        this.needsPassword = access.users() != null;
        this.apis = apis;
        this.logins = new Logins<>(access, context, Caller::new);
    }

    /// Adds the console's API.
    public Routes answerOn(Routes routes) {
        if (needsPassword) routes.post("/api/login", this::logIn).post("/api/logout", this::logOut);
        return routes.get("/api/*", this::answer).post("/api/*", this::answer);
    }

    /// Leads whoever has to log in to the page for that. Scripts and styles are no secret.
    public Answerer guard(Answerer files) {
        if (!needsPassword) return files;
        return call -> {
            String name = call.path().substring(1);
            boolean isPage = name.indexOf('.') < 0 || name.endsWith(".html");
            if (!isPage || name.equals(LOGIN) || logins.isLoggedIn(call)) files.answer(call);
            else call.lead(LOGIN + "?to=" + URLEncoder.encode(name + call.search(), StandardCharsets.UTF_8));
        };
    }

    private void answer(Call call) throws Exception {
        Caller caller = needsPassword ? logins.ofBrowser(call) : logins.ofAnybody(call);
        if (caller == null) throw new Refusal(401, "log in first");
        addresses.checkBrokers(call);
        caller.routes().answer(call);
    }

    /// The cluster as whoever asks, be it a program or a browser.
    ///
    /// @throws Refusal with 401 if a password is needed and missing
    public CallerClients clients(Call call) throws InterruptedException {
        if (!needsPassword) return logins.ofAnybody(call).cluster;
        Caller caller = call.header("Authorization") == null ? logins.ofBrowser(call) : logins.ofProgram(call);
        if (caller == null) throw Logins.unauthenticated();
        return caller.cluster;
    }

    private void logIn(Call call) throws IOException, InterruptedException {
        Given given = Given.of(call.body());
        String user = given.text("user");
        if (!logins.logIn(call, user, given.text("password"))) {
            throw new Refusal(403, "The user name or password is incorrect");
        }
        call.json(json -> json.writeStartObject().writeStringProperty("user", user).writeEndObject());
    }

    private void logOut(Call call) throws IOException {
        logins.logOut(call);
        call.json(json -> json.writeStartObject().writeEndObject());
    }

    @Override
    public void close() {
        logins.close();
    }
}
