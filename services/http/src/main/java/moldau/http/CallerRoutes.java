package moldau.http;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;

/// Gives each caller of the console and the schema registry routes that use the caller's own clients. Where the
/// listener authenticates, it adds the routes by which a browser logs in and out, and those of [SingleSignOn]:
///
/// ```text
///   GET  /api/login    tells which ways there are, and whether the browser needs one
///   POST /api/login    {"user": "bob", "password": "..."}
///   POST /api/logout
/// ```
public final class CallerRoutes implements AutoCloseable {
    private static final String LOGIN = "login";

    private final class Caller implements Logins.Clients {
        private final CallerClients cluster;
        private final String address;
        private Routes routes;

        Caller(Logins.Identity identity) {
            address = identity.address();
            cluster = identity.at().apply(address).withConsolePass(access.addresses()::consolePass);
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

    private final Logins.Access access;
    private final Function<CallerClients, Routes> apis;
    private final Logins<Caller> logins;
    /// Null without single sign-on.
    private final SingleSignOn singleSignOn;

    /// @param access must allow either authenticated or anonymous callers, not both
    /// @param apis creates a caller's routes below `/api`
    public CallerRoutes(Logins.Access access, ServiceContext context, Function<CallerClients, Routes> apis) {
        this(access, null, context, apis);
    }

    /// @param setup null without single sign-on
    public CallerRoutes(Logins.Access access, SingleSignOn.Setup setup, ServiceContext context,
            Function<CallerClients, Routes> apis) {
        assert access.authenticates() == (access.anybody() == null) : access;
        assert setup == null || access.tokens() != null : access;
        this.access = access;
        this.apis = apis;
        this.logins = new Logins<>(access, context, Caller::new);
        this.singleSignOn = setup == null ? null : new SingleSignOn(setup, access.tokens(), logins);
    }

    /// Adds the console's API.
    public Routes answerOn(Routes routes) {
        if (access.authenticates()) routes.get("/api/login", this::tellWays).post("/api/logout", this::logOut);
        if (access.users() != null) routes.post("/api/login", this::logIn);
        if (singleSignOn != null) singleSignOn.answerOn(routes);
        return routes.get("/api/*", this::answer).post("/api/*", this::answer);
    }

    /// Redirects page requests to the login page unless the browser is logged in. Scripts and styles need no login.
    public Answerer guard(Answerer files) {
        if (!access.authenticates()) return files;
        return call -> {
            String name = call.path().substring(1);
            boolean isPage = name.indexOf('.') < 0 || name.endsWith(".html");
            if (!isPage || name.equals(LOGIN) || isLoggedIn(call)) files.answer(call);
            else call.lead(LOGIN + "?to=" + URLEncoder.encode(name + call.search(), StandardCharsets.UTF_8));
        };
    }

    private boolean isLoggedIn(Call call) {
        return logins.isLoggedIn(call) || singleSignOn != null && singleSignOn.isLoggedIn(call);
    }

    /// Dispatches an API request to the caller's routes. Basic authentication is not accepted, because a browser
    /// remembers that password and also sends it for other sites' pages.
    private void answer(Call call) throws Exception {
        Caller caller = !access.authenticates() ? logins.ofAnybody(call)
                : call.bearerToken() != null ? logins.ofProgram(call) : ofBrowser(call);
        if (caller == null) throw new Refusal(401, "log in first");
        access.addresses().checkBrokers(call);
        // A password session keeps the Kafka connections of the address from which it logged in, so brokers may see an
        // outdated address.
        call.audit().brokersKnowCaller(() -> caller.address.equals(access.addresses().address(call))
                && access.addresses().areKnownToBrokers());
        try {
            caller.routes().answer(call);
        } catch (Refusal e) {
            if (e.status() == 401 && !call.hasToken()) logins.refusedByBroker(call);
            throw e;
        }
    }

    /// @return null if the browser has not logged in
    private Caller ofBrowser(Call call) {
        SingleSignOn.Proof proof = singleSignOn == null ? null : singleSignOn.proof(call);
        return proof == null ? logins.ofBrowser(call)
                : logins.ofSingleSignOn(call, proof.login(), proof.token(), proof.claims());
    }

    /// Returns the Kafka clients of the caller, which may be a program or a browser.
    ///
    /// @throws Refusal with 401 if the caller has to authenticate and has not
    public CallerClients clients(Call call) throws InterruptedException {
        if (!access.authenticates()) return logins.ofAnybody(call).cluster;
        Caller caller = call.header("Authorization") == null ? ofBrowser(call) : logins.ofProgram(call);
        if (caller == null) throw logins.unauthenticated();
        return caller.cluster;
    }

    private void tellWays(Call call) throws IOException {
        call.json(json -> {
            json.writeStartObject().writeBooleanProperty("password", access.users() != null)
                    .writeBooleanProperty("singleSignOn", singleSignOn != null);
            if (isLoggedIn(call)) json.writeBooleanProperty("loggedIn", true);
            json.writeEndObject();
        });
    }

    private void logIn(Call call) throws IOException, InterruptedException {
        JsonBody given = JsonBody.of(call.body());
        String user = given.text("user");
        if (!logins.logIn(call, user, given.text("password"))) {
            throw new Refusal(403, "The user name or password is incorrect");
        }
        if (singleSignOn != null) singleSignOn.forget(call);
        call.json(json -> json.writeStartObject().writeStringProperty("user", user).writeEndObject());
    }

    private void logOut(Call call) throws IOException {
        logins.logOut(call);
        URI next = singleSignOn == null ? null : singleSignOn.logOut(call);
        call.json(json -> {
            json.writeStartObject();
            if (next != null) json.writeStringProperty("next", next.toString());
            json.writeEndObject();
        });
    }

    @Override
    public void close() {
        logins.close();
    }
}
