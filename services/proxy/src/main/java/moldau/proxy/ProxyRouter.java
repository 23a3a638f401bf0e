package moldau.proxy;

import java.io.IOException;
import java.util.concurrent.Semaphore;
import java.util.regex.Pattern;
import moldau.http.Answerer;
import moldau.http.Call;
import moldau.http.Logins;
import moldau.http.Routes;
import moldau.records.json.PlainJson;

/// What happens around every request: the check of its origin, authentication, the limits, and the form of a refusal.
final class ProxyRouter {
    /// The limit of concurrent requests. It is below the listener's thread count, so that threads are left to reject
    /// further requests.
    private static final int REQUESTS_MAX = 768;
    private static final Pattern READS_RECORDS =
            Pattern.compile("GET .*/(records|events|messages)|GET /consumers/.*/topics/.*|POST .*/take");

    interface Responder {
        void respond(ProxyCall call) throws IOException, InterruptedException;
    }

    private final Routes routes = new Routes();
    private final Semaphore requests = new Semaphore(REQUESTS_MAX);
    private final BrowserOrigins origins;
    private final Logins<ProxyCaller> logins;
    private final Logins.Access access;
    private final ProxyDialect dialect;

    ProxyRouter(BrowserOrigins origins, Logins<ProxyCaller> logins, Logins.Access access, ProxyDialect dialect) {
        this.origins = origins;
        this.logins = logins;
        this.access = access;
        this.dialect = dialect;
    }

    Routes routes() {
        return routes;
    }

    /// Clients of Confluent's API may end any path with a slash.
    void add(String method, String path, Responder responder) {
        boolean readsRecords = READS_RECORDS.matcher(method + " " + path).matches();
        Answerer answerer = call -> {
            // The listener answers HEAD like GET, which would take records and send none.
            if (!call.method().equals(method)) throw new ProxyError(405, "use the method " + method);
            if (readsRecords) call.audit().reads();
            else if (!method.equals("GET")) call.audit().writes();
            if (!requests.tryAcquire()) {
                throw new ProxyError(ProxyError.UNAVAILABLE, REQUESTS_MAX + " requests are in progress, which is"
                        + " this node's limit; try again");
            }
            try {
                responder.respond(new ProxyCall(call, caller(call), access.addresses()));
            } finally {
                requests.release();
            }
        };
        addPublic(method, path, answerer);
        addPublic(method, path + "/", answerer);
    }

    private ProxyCaller caller(Call call) throws InterruptedException {
        access.addresses().checkBrokers(call);
        if (call.header("Authorization") == null) return logins.ofAnybody(call);
        if (access.authenticates()) return logins.ofProgram(call);
        throw new ProxyError(ProxyError.FORBIDDEN, "this listener cannot check passwords or tokens; send no"
                + " Authorization header, or use https on a node with a SASL_SSL listener");
    }

    /// Adds a route that needs no authentication.
    void addPublic(String method, String path, Answerer answerer) {
        routes.open(method, path, call -> {
            try {
                origins.admit(call);
                answerer.answer(call);
            } catch (Exception | Error e) {
                if (Call.isOfConnection(e)) throw e;
                ProxyError known = ProxyError.of(e);
                if (known == null) call.reportBug(e);
                refuse(call, known != null ? known : new ProxyError(500, "the request failed; see the node's log"));
            }
        });
    }

    private void refuse(Call call, ProxyError error) throws IOException {
        if (call.isAnswered()) {
            call.abort(error);
            return;
        }
        boolean passes = error.status() == 429 || error.status() == 500 || error.status() == 503;
        if (passes && String.valueOf(call.header("Accept")).contains(ReadRoutes.EVENT_STREAM)) {
            // The error is sent as an event, because a browser reconnects after a stream ends, but never after a status
            // other than 200.
            ProxyCall.send(call, 200, ReadRoutes.EVENT_STREAM,
                    ReadRoutes.failureEvent(error, ReadRoutes.lastEventId(call)));
            return;
        }
        // The listener discards only a limited part of a rejected body, so the connection cannot be reused safely.
        if (call.length() > 0 || call.header("Transfer-Encoding") != null) call.with("Connection", "close");
        if (error.status() == 401) call.challenge();
        if (error.status() == 429 || error.status() == 503) call.with("Retry-After", "1");
        ProxyCall.reply(call, error.status(),
                PlainJson.object("error_code", dialect.code(error), "message", error.getMessage()));
    }
}
