package moldau.cli.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URLEncoder;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import moldau.base.Web;
import moldau.base.failure.Exit;
import moldau.base.failure.Failure;
import moldau.base.fault.WebFault;
import moldau.base.os.OsWeb;
import moldau.client.net.Wait;
import moldau.records.json.PlainJson;
import moldau.registry.connect.RestAdmission;

/// The REST API of the worker that this command has started.
final class WorkerRest {
    private static final Pattern PLAIN_LISTENER =
            Pattern.compile("(?i)http://([\\w.-]*|\\[[\\p{XDigit}:]+]):(\\d{1,5})");
    /// The worker gives a request up after 90 seconds.
    private static final int TIMEOUT_MS = 100_000;
    private static final long PAUSE_MS = 200;
    private static final int RESPONSE_BYTES_MAX = 64 << 20;
    private static final Web.Route ROUTE = Web.Route.DEFAULT.direct().withTimeouts(TIMEOUT_MS, TIMEOUT_MS);

    private final String host;
    private final int port;
    private final Map<String, String> headers =
            new HashMap<>(Map.of("Accept", "application/json", "Content-Type", "application/json"));

    /// @param password empty if the worker asks for none
    private WorkerRest(String host, int port, String password) {
        this.host = host;
        this.port = port;
        if (password.isEmpty()) return;
        headers.put("Authorization",
                "Basic " + Base64.getEncoder().encodeToString(("moldau:" + password).getBytes(UTF_8)));
    }

    /// Returns null if the worker has no plain HTTP listener on a known port, or may ask for a password of the user's.
    static WorkerRest of(WorkerSettings settings) {
        if (!List.of("", RestProtection.EXTENSION).contains(settings.get(RestProtection.EXTENSIONS))) return null;
        for (String each : settings.get(WorkerSettings.LISTENERS).split(",")) {
            Matcher listener = PLAIN_LISTENER.matcher(each.strip());
            int port = listener.matches() ? Integer.parseInt(listener.group(2)) : 0;
            if (port < 1 || port > 65_535) continue;
            boolean isWildcard = listener.group(1).matches("|0\\.0\\.0\\.0|\\[::]");
            return new WorkerRest(isWildcard ? "127.0.0.1" : listener.group(1), port,
                    settings.get(RestAdmission.PASSWORD));
        }
        return null;
    }

    String address() {
        return "http://" + host + ":" + port;
    }

    /// Call this before the worker starts, or else connectors and their passwords could go to another program.
    void requireFreePort() {
        try (var socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(host, port));
        } catch (IOException e) {
            throw Failure.of(Exit.FAILED, "M-2001 ADDRESS_IN_USE",
                    "the worker cannot listen on " + host + ":" + port + ": " + e.getMessage())
                    .hint("another port", "--port, or the setting listeners");
        }
    }

    /// Waits until the worker has joined its group. Returns false if it has ended instead.
    boolean awaitReady(ApacheProcess worker) {
        Wait wait = Wait.inRealTime().every(PAUSE_MS);
        while (wait.again() && !worker.hasEnded()) {
            try {
                if (isReady()) return true;
            } catch (WebFault _) {
                // The worker does not listen yet.
            }
        }
        return false;
    }

    /// Whether the worker has joined its group. A starting worker answers every request with 404. Workers before Kafka
    /// 3.9 have no `/health`, but they report a connector as unknown only after they have joined.
    private boolean isReady() {
        if (send(request("/connectors")).status() != 200) return false;
        int health = send(request("/health")).status();
        if (health != 404) return health == 200;
        return send(request("/connectors/" + UUID.randomUUID() + "/config")).status() == 404;
    }

    /// Creates or updates a connector, and returns what was done.
    ///
    /// @throws Failure if the worker rejects the connector
    String apply(ConnectorFile connector, ApacheProcess worker) {
        String path = "/connectors/" + URLEncoder.encode(connector.name(), UTF_8).replace("+", "%20") + "/config";
        try {
            // Unchanged settings are not sent again, because the worker validates them against the connector's
            // database, which may be down when a service restarts.
            Web.Response stored = sendSettled(request(path), worker);
            if (stored.status() == 200 && connector.settings().equals(json(stored))) return "is unchanged";
            Web.Response response = sendSettled(new Web.Request("PUT", address() + path, headers,
                    PlainJson.write(connector.settings()).getBytes(UTF_8)), worker);
            return switch (response.status()) {
                case 200 -> "was updated";
                case 201 -> "was created";
                default -> throw rejected(connector, json(response) instanceof Map<?, ?> error
                        && error.get("message") instanceof String message ? message : "HTTP " + response.status());
            };
        } catch (WebFault e) {
            throw rejected(connector, "the worker did not respond: " + e.reason());
        }
    }

    private static Failure rejected(ConnectorFile connector, String why) {
        if (why.startsWith("Failed to find any class")) {
            // The worker's own message goes on to list every plug-in with all of its attributes.
            return rejected(connector, "no plug-in has the class " + connector.settings().get("connector.class"))
                    .hint("install it", "unpack the connector into the plug-in directory, which --plugins names");
        }
        return Failure.of(Exit.FAILED, "M-2172 CONNECTOR_REJECTED",
                "connector " + connector.name() + " of " + connector.file() + " was not accepted: " + why);
    }

    /// Returns null if the body is not JSON.
    private static Object json(Web.Response response) {
        try {
            return PlainJson.read(new String(response.body(), UTF_8));
        } catch (IllegalArgumentException _) {
            return null;
        }
    }

    private Web.Request request(String path) {
        return new Web.Request(address() + path, headers, null);
    }

    /// Sends a request, and retries while the worker responds with 409 or 500 because of a rebalance. Each new
    /// connector starts a rebalance.
    private Web.Response sendSettled(Web.Request request, ApacheProcess worker) {
        Wait wait = Wait.inRealTime().upTo(TIMEOUT_MS).every(PAUSE_MS);
        while (true) {
            Web.Response response = send(request);
            boolean isRebalancing = response.status() == 409
                    || response.status() == 500 && new String(response.body(), UTF_8).contains("rebalance");
            if (!isRebalancing || !wait.again() || worker.hasEnded()) return response;
        }
    }

    private static Web.Response send(Web.Request request) {
        return OsWeb.WEB.send(request, ROUTE, RESPONSE_BYTES_MAX);
    }
}
