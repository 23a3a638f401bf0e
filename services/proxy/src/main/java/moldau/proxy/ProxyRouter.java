package moldau.proxy;

import java.io.IOException;
import java.util.concurrent.Semaphore;
import moldau.http.Answerer;
import moldau.http.Call;
import moldau.http.Callers;
import moldau.http.Routes;
import moldau.registry.json.PlainJson;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.exc.JacksonIOException;

/// What happens around every request: the check of its origin, authentication, the limits, and the form of a refusal.
final class ProxyRouter {
    private static final Logger LOG = LoggerFactory.getLogger(ProxyRouter.class);
    /// This is below the listener's number of threads, so that one is left to refuse.
    private static final int REQUESTS_MAX = 768;

    interface Responder {
        void respond(ProxyCall call) throws IOException, InterruptedException;
    }

    private final Routes routes = new Routes();
    private final Semaphore requests = new Semaphore(REQUESTS_MAX);
    private final BodyBudget budget = BodyBudget.ofHeap();
    private final BrowserOrigins origins;
    private final ProxyCallers callers;
    private final Callers addresses;
    private final ProxyDialect dialect;

    ProxyRouter(BrowserOrigins origins, ProxyCallers callers, Callers addresses, ProxyDialect dialect) {
        this.origins = origins;
        this.callers = callers;
        this.addresses = addresses;
        this.dialect = dialect;
    }

    Routes routes() {
        return routes;
    }

    void add(String method, String path, Responder responder) {
        addPublic(method, path, call -> {
            // The listener answers HEAD like GET, which would take records and send none.
            if (!call.method().equals(method)) throw new ProxyError(405, "use the method " + method);
            if (!requests.tryAcquire()) {
                throw new ProxyError(ProxyError.UNAVAILABLE, REQUESTS_MAX + " requests are in progress, which is"
                        + " this node's limit; try again");
            }
            try (BodyBudget.Charge charge = budget.open()) {
                ProxyCallers.Known known = callers.enter(call);
                try {
                    responder.respond(new ProxyCall(call, known.caller, addresses, charge));
                } finally {
                    callers.leave(known);
                }
            } finally {
                requests.release();
            }
        });
    }

    /// Adds a route that needs no authentication.
    void addPublic(String method, String path, Answerer answerer) {
        routes.open(method, path, call -> {
            try {
                origins.admit(call);
                answerer.answer(call);
            } catch (InterruptedException e) {
                refuse(call, new ProxyError(ProxyError.UNAVAILABLE, "the node is shutting down"));
            } catch (IOException | JacksonIOException e) {
                // The listener would otherwise end a request whose body never arrived with status 200.
                LOG.debug("The connection of a request for {} failed", call.path(), e);
                call.abort(e);
            } catch (RuntimeException e) {
                ProxyError known = ProxyError.of(e);
                if (known == null) LOG.warn("The REST proxy failed to handle {}", call.path(), e);
                refuse(call, known != null ? known : new ProxyError(500, "the request failed; see the node's log"));
            }
        });
    }

    private void refuse(Call call, ProxyError error) throws IOException {
        if (call.isAnswered()) {
            call.abort(error);
            return;
        }
        // Nobody reads the rest of a refused body, so the connection cannot carry another request.
        if (call.length() > 0 || call.header("Transfer-Encoding") != null) call.with("Connection", "close");
        if (error.status() == 401) call.with("WWW-Authenticate", "Basic realm=\"Moldau\", charset=\"UTF-8\"");
        if (error.status() == 429 || error.status() == 503) call.with("Retry-After", "1");
        ProxyCall.reply(call, error.status(),
                PlainJson.object("error_code", dialect.code(error), "message", error.getMessage()));
    }
}
