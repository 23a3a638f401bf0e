package moldau.cli.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import moldau.cli.terminal.Exit;
import moldau.cli.terminal.Failure;
import moldau.registry.json.PlainJson;

/// The REST API of the worker that this command has started.
final class WorkerRest {
    private static final Pattern PLAIN_LISTENER =
            Pattern.compile("(?i)http://([\\w.-]*|\\[[\\p{XDigit}:]+]):(\\d{1,5})");
    /// The worker gives a request up after 90 seconds.
    private static final Duration TIMEOUT = Duration.ofSeconds(100);
    private static final Duration PAUSE = Duration.ofMillis(200);

    private final String host;
    private final int port;
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY).build();

    private WorkerRest(String host, int port) {
        this.host = host;
        this.port = port;
    }

    /// Returns null if the worker has no plain HTTP listener on a known port, or may ask for a password.
    static WorkerRest of(WorkerSettings settings) {
        if (!settings.get("rest.extension.classes").isEmpty()) return null;
        for (String each : settings.get(WorkerSettings.LISTENERS).split(",")) {
            Matcher listener = PLAIN_LISTENER.matcher(each.strip());
            int port = listener.matches() ? Integer.parseInt(listener.group(2)) : 0;
            if (port < 1 || port > 65_535) continue;
            boolean isWildcard = listener.group(1).matches("|0\\.0\\.0\\.0|\\[::]");
            return new WorkerRest(isWildcard ? "127.0.0.1" : listener.group(1), port);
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
        while (!worker.endsWithin(PAUSE)) {
            try {
                if (isReady()) return true;
            } catch (IOException _) {
                // The worker does not listen yet.
            }
        }
        return false;
    }

    /// Whether the worker has joined its group. A starting worker answers every request with 404. Workers before Kafka
    /// 3.9 have no `/health`, but they report a connector as unknown only after they have joined.
    private boolean isReady() throws IOException {
        if (send(request("/connectors")).statusCode() != 200) return false;
        int health = send(request("/health")).statusCode();
        if (health != 404) return health == 200;
        return send(request("/connectors/" + UUID.randomUUID() + "/config")).statusCode() == 404;
    }

    /// Creates or updates a connector, and returns what was done.
    ///
    /// @throws Failure if the worker rejects the connector
    String apply(ConnectorFile connector, ApacheProcess worker) {
        String path = "/connectors/" + URLEncoder.encode(connector.name(), UTF_8).replace("+", "%20") + "/config";
        try {
            // Unchanged settings are not sent again, because the worker validates them against the connector's
            // database, which may be down when a service restarts.
            HttpResponse<String> stored = sendSettled(request(path), worker);
            if (stored.statusCode() == 200 && connector.settings().equals(json(stored))) return "is unchanged";
            HttpResponse<String> response = sendSettled(request(path).header("Content-Type", "application/json")
                    .PUT(HttpRequest.BodyPublishers.ofString(PlainJson.write(connector.settings()))), worker);
            return switch (response.statusCode()) {
                case 200 -> "was updated";
                case 201 -> "was created";
                default -> throw rejected(connector, json(response) instanceof Map<?, ?> error
                        && error.get("message") instanceof String message ? message : "HTTP " + response.statusCode());
            };
        } catch (IOException e) {
            throw rejected(connector, "the worker did not respond: " + e);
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
    private static Object json(HttpResponse<String> response) {
        try {
            return PlainJson.read(response.body());
        } catch (IllegalArgumentException _) {
            return null;
        }
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(address() + path)).timeout(TIMEOUT);
    }

    /// Sends a request, and retries while the worker responds with 409 or 500 because of a rebalance. Each new
    /// connector starts a rebalance.
    private HttpResponse<String> sendSettled(HttpRequest.Builder request, ApacheProcess worker) throws IOException {
        long beganNanos = System.nanoTime();
        while (true) {
            HttpResponse<String> response = send(request);
            boolean isRebalancing = response.statusCode() == 409
                    || response.statusCode() == 500 && response.body().contains("rebalance");
            boolean isLate = System.nanoTime() - beganNanos > TIMEOUT.toNanos();
            if (!isRebalancing || isLate || worker.endsWithin(PAUSE)) return response;
        }
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws IOException {
        try {
            return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
    }
}
