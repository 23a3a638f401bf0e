package moldau.trials.security;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import moldau.broker.metadata.Format;
import moldau.cli.Main;
import moldau.cli.terminal.Terminal;
import moldau.trials.kit.Await;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.NodeProcess;

/// Two nodes with single sign-on behind a load balancer. The group `billing` may use the topics that begin with
/// `invoices`, and the group `shipping` the topic `parcels`.
final class SignOnCluster implements AutoCloseable {
    static final int HEARTBEAT_MS = 1_000;

    final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    final ProviderProcess provider;
    /// The first node's addresses.
    final String console;
    final String proxy = "http://127.0.0.1:" + FreePort.next();
    final String tokenListener = "127.0.0.1:" + FreePort.next();

    private final List<Integer> consolePorts = List.of(FreePort.next(), FreePort.next());
    private final List<NodeProcess> nodes = new ArrayList<>();
    private final Path home;

    SignOnCluster(Path home) throws IOException {
        this.home = home;
        console = "http://127.0.0.1:" + consolePorts.getFirst();
        provider = new ProviderProcess(home.resolve("provider"), consolePorts);
    }

    void start() throws Exception {
        int[] ports = {FreePort.next(), FreePort.next()};
        String voters = "1@127.0.0.1:" + ports[1];
        nodes.add(NodeProcess.both(NodeProcess.Make.MOLDAU, 1, ports, home.resolve("1"), Format.Quorum.None.FIXED,
                        settings(0, tokenListener, ports[0] + ",CONTROLLER://127.0.0.1:" + ports[1]))
                .with("controller.quorum.voters", voters).with("moldau.rest.listeners", proxy));
        nodes.add(NodeProcess.broker(NodeProcess.Make.MOLDAU, 2, voters, home.resolve("2"),
                settings(1, "127.0.0.1:" + FreePort.next(), "" + FreePort.next())));
        nodes.forEach(NodeProcess::launch);
        nodes.forEach(NodeProcess::awaitStarted);
        for (int port : consolePorts) await("http://127.0.0.1:" + port + "/api/login");
        await(proxy + "/ready");
        for (String each : List.of("topic create invoices", "topic create parcels",
                "acl grant Group:billing all topic invoices*", "acl grant Group:billing read group *",
                "acl grant Group:shipping read group *", "acl grant Group:shipping all topic parcels")) {
            var said = new ByteArrayOutputStream();
            assertEquals(0, moldau(said, each + " -b " + nodes.getFirst().bootstrap()), said::toString);
        }
        // Each node learns of the last ACL a moment after it was created.
        for (int port : consolePorts) {
            String url = "http://127.0.0.1:" + port + "/api/topics";
            while (!call(provider.token("probe", "shipping", 10), "GET", url, "").body().contains("parcels")) {
                Await.pause();
            }
        }
    }

    private Map<String, String> settings(int index, String tokens, String lastListeners) {
        var settings = new HashMap<>(Map.of(
                "listeners", "TOKENS://" + tokens + ",PLAINTEXT://127.0.0.1:" + lastListeners,
                "listener.security.protocol.map", "TOKENS:SASL_PLAINTEXT,PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT",
                "sasl.enabled.mechanisms", "OAUTHBEARER",
                "sasl.oauthbearer.expected.audience", "moldau",
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users", "User:ANONYMOUS;User:admin",
                "offsets.topic.replication.factor", "1",
                "moldau.http.listeners", "http://127.0.0.1:" + consolePorts.get(index)));
        settings.putAll(Map.of("moldau.oidc.issuer", provider.issuer, "moldau.oidc.client.id", "moldau-console",
                "moldau.oidc.client.secret", ProviderProcess.CLIENT_SECRET,
                "group.consumer.min.heartbeat.interval.ms", "" + HEARTBEAT_MS,
                "group.consumer.heartbeat.interval.ms", "" + HEARTBEAT_MS,
                "moldau.metrics.open", "true",
                "moldau.audit.dir", home.resolve("audit").toString(),
                "moldau.oidc.console.url", provider.balancer));
        return settings;
    }

    private void await(String url) throws Exception {
        for (; ; Await.pause()) {
            try {
                if (http.send(HttpRequest.newBuilder(URI.create(url)).build(), BodyHandlers.discarding())
                        .statusCode() < 300) return;
            } catch (ConnectException _) {
                // The node listens for HTTP a moment after it has started.
            }
        }
    }

    SignOnVisitor visitor() {
        return new SignOnVisitor(http, provider.balancer);
    }

    HttpRequest.Builder request(String token, String url) {
        return HttpRequest.newBuilder(URI.create(url)).header("Authorization", "Bearer " + token);
    }

    HttpResponse<String> call(String token, String method, String url, String body) throws Exception {
        return http.send(request(token, url).header("Content-Type", "application/json")
                .method(method, BodyPublishers.ofString(body)).build(), BodyHandlers.ofString());
    }

    /// The open connections of the first node's listener for tokens.
    double tokenConnections() throws Exception {
        String metrics = http.send(HttpRequest.newBuilder(URI.create(console + "/metrics")).build(),
                BodyHandlers.ofString()).body();
        return metrics.lines().filter(line -> line.matches(".*_connection_count\\{.*\"TOKENS\".*"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ')))).sum();
    }

    /// Runs a command in this process, and returns its exit status.
    int moldau(ByteArrayOutputStream said, String command) {
        var out = new PrintStream(said, true);
        return Main.run(new Terminal(new ByteArrayInputStream(new byte[0]), out, out,
                Map.of("XDG_CONFIG_HOME", home.toString()), false, false, false), List.of(command.split(" ")));
    }

    /// The audit logs of both nodes.
    String audit() throws IOException {
        return Files.readString(home.resolve("audit/audit-1.jsonl"))
                + Files.readString(home.resolve("audit/audit-2.jsonl"));
    }

    /// Waits for an entry of the audit log that contains all these texts.
    void awaitAudit(String... texts) throws IOException {
        while (audit().lines().noneMatch(line -> Stream.of(texts).allMatch(line::contains))) Await.pause();
    }

    List<NodeProcess> nodes() {
        return nodes;
    }

    @Override
    public void close() {
        http.shutdownNow();
        nodes.forEach(NodeProcess::close);
        provider.close();
    }
}
