package moldau.console.api;

import java.io.CharConversionException;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import moldau.base.Utf8Text;
import moldau.base.audit.AuditEntry.Activity;
import moldau.base.audit.Resource;
import moldau.http.Call;
import moldau.http.Refusal;
import moldau.http.Routes;
import moldau.http.ServiceMemory.Charge;
import moldau.http.ServiceMemory.Use;
import moldau.records.json.PlainJson;
import moldau.records.subject.RegistryError;
import moldau.registry.rest.Registry;
import moldau.registry.rest.RestRequest;
import moldau.registry.rest.RestResponse;

/// Forwards the HTTP requests of the schema registry's API to the registry.
public final class RegistryRoutes {
    /// These include the parts of Confluent's API that the registry lacks. Serializers go on after the registry's 404,
    /// but fail on the console's redirect to its login page.
    private static final List<String> ROOTS = List.of("/subjects", "/schemas", "/config", "/mode", "/compatibility",
            "/contexts", "/apis", "/v1", "/associations", "/dek-registry", "/exporters", "/catalog");
    private static final Pattern OF_SUBJECT = Pattern.compile("/(?:subjects|config|mode|artifacts)/([^/]+)");
    private static final Pattern REGISTERS =
            Pattern.compile("(?<!/compatibility)/subjects/[^/]+/versions/?$|/artifacts/?$");
    /// These limits bound the heap that requests take together. Reads have their own, so that they go on while
    /// changes wait for the leader of the topic.
    private static final int READS_AT_ONCE = 32;
    private static final int BODY_BYTES_AT_ONCE = 4 * Call.BODY_BYTES_MAX;
    private static final int BODY_BYTES_LEAST = 32 << 10;
    /// Responses up to this size are not charged to the memory budget, so serializers get their schemas even when it is
    /// used up.
    private static final int SMALL_CHARS = 16 << 10;
    private static final int WAIT_SECONDS = 20;

    /// Authenticates a request, and returns the registry with that caller's permissions.
    @FunctionalInterface
    public interface Authenticator {
        /// @throws Refusal if the caller is not admitted
        Registry enter(Call call) throws InterruptedException;
    }

    private final Authenticator authenticator;
    private final Semaphore reads = new Semaphore(READS_AT_ONCE, true);
    private final Semaphore bodyBytes = new Semaphore(BODY_BYTES_AT_ONCE, true);

    public RegistryRoutes(Authenticator authenticator) {
        this.authenticator = authenticator;
    }

    /// Adds the registry's routes to those of a console.
    public Routes answerOn(Routes routes) {
        each((method, path) -> routes.forPrograms(method, path, this::answer));
        return routes;
    }

    /// Returns the routes for a dedicated registry listener. It must accept any host name, which a foreign web page
    /// could exploit, so requests with an `Origin` header are refused.
    public Routes answerAlone() {
        var routes = new Routes();
        each((method, path) -> routes.open(method, path, call -> {
            if (call.header("Origin") != null) throw new Refusal(403,
                    "this address does not accept requests from web pages");
            answer(call);
        }));
        // Scripts poll this path while they wait for a registry to start.
        return routes.open("GET", "/", call -> call.json(json -> json.writeStartObject().writeEndObject()));
    }

    private static void each(BiConsumer<String, String> route) {
        for (String method : List.of("GET", "POST", "PUT", "DELETE")) {
            for (String root : ROOTS) {
                route.accept(method, root);
                route.accept(method, root + "/*");
            }
        }
    }

    private void answer(Call call) throws IOException, InterruptedException {
        audit(call);
        try {
            // Authenticate before reserving memory, so that unauthenticated callers cannot hold any by sending slowly.
            Registry registry = authenticator.enter(call);
            boolean hasBody = call.method().equals("POST") || call.method().equals("PUT");
            Semaphore room = hasBody ? bodyBytes : reads;
            int share = !hasBody ? 1 : call.length() < 0 ? Call.BODY_BYTES_MAX
                    : Math.clamp(call.length(), BODY_BYTES_LEAST, Call.BODY_BYTES_MAX);
            if (!room.tryAcquire(share, WAIT_SECONDS, TimeUnit.SECONDS)) {
                throw new Refusal(503, "the registry is handling too many requests; try again");
            }
            try {
                String body = hasBody ? text(call.body()) : "";
                RestResponse response = registry.ask(new RestRequest(call.method(), call.target(), call::header, body));
                // Brokers close a connection whose token has expired, which is no failure of the registry.
                if (response.status() >= 500) call.checkCredential();
                send(call, response);
            } finally {
                room.release(share);
            }
        } catch (Refusal e) {
            if (e.status() == 413) call.with("Connection", "close");
            int code = switch (e.status()) {
                case 401 -> RegistryError.NOT_LOGGED_IN;
                case 413 -> RegistryError.TOO_LARGE;
                default -> e.status();
            };
            send(call, RestResponse.of(new RegistryError(code, e.getMessage())));
        }
    }

    /// Prepares the request's audit entry. A change gets this entry only if it fails, because the schema store audits
    /// successful ones.
    private static void audit(Call call) {
        call.audit().through("registry");
        Matcher path = OF_SUBJECT.matcher(call.path());
        String name = path.find() ? URLDecoder.decode(path.group(1).replace("+", "%2B"), StandardCharsets.UTF_8) : "";
        var subject = new Resource("subject", name);
        call.audit().about(subject);
        if (call.method().equals("DELETE")) call.audit().attempts(Activity.DELETE, subject);
        else if (call.method().equals("PUT")) call.audit().attempts(Activity.UPDATE, subject);
        else if (call.method().equals("POST") && REGISTERS.matcher(call.path()).find()) {
            call.audit().attempts(Activity.CREATE, subject);
        }
    }

    private static void send(Call call, RestResponse response) throws IOException {
        if (response.status() == 401) call.challenge();
        response.headers().forEach(call::with);
        if (response.items() != null) {
            call.json(response.type(), json -> PlainJson.write(json, response.items()));
        } else {
            try (Charge charge = call.memory().open(Use.PAGES)) {
                // The text and its bytes stay in memory until the caller has read them. The charge is capped, so that a
                // stored schema of any size can be served.
                if (response.body().length() > SMALL_CHARS) {
                    charge.add(Math.min(2L * response.body().length(), charge.limit() / 2));
                }
                call.with("Cache-Control", "no-store")
                        .send(response.status(), response.type(), response.body().getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    private static String text(byte[] body) {
        try {
            return Utf8Text.of(body);
        } catch (CharConversionException e) {
            throw new Refusal(400, "the body is not UTF-8: " + e.getMessage());
        }
    }
}
