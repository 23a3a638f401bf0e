package moldau.trials.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.nimbusds.jose.util.JSONObjectUtils;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import moldau.base.failure.Exit;
import moldau.broker.config.AccessSettings;
import moldau.cli.Main;
import moldau.cli.terminal.Terminal;
import moldau.server.Server;
import moldau.server.audit.AuditLine;
import moldau.server.audit.AuditReader;
import moldau.trials.kit.FreePort;

/// A node in this process with the manual's settings for a [Vendor]. The group `billing` may use the topic `invoices`,
/// and nobody the topic `salaries`.
final class VendorNode implements AutoCloseable {
    final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    final String console = "http://127.0.0.1:" + FreePort.next();
    final String people = "127.0.0.1:" + FreePort.next();
    final String pods = "127.0.0.1:" + FreePort.next();
    /// Whoever connects here is a super user.
    final String open = "127.0.0.1:" + FreePort.next();
    final Server server;
    private final VendorMock provider;
    private final Path dir;

    VendorNode(Vendor vendor, VendorMock provider, Path dir, Map<String, String> more) throws IOException {
        this.provider = provider;
        this.dir = dir;
        var settings = new HashMap<>(vendor.settings(provider.origin));
        settings.putAll(Map.of("log.dirs", dir.resolve("data").toString(), "moldau.durability", "replicated",
                "listeners", "PLAINTEXT://%s,PODS://%s,PEOPLE://%s,CONTROLLER://127.0.0.1:0"
                        .formatted(open, pods, people),
                "listener.security.protocol.map",
                "PLAINTEXT:PLAINTEXT,PODS:SASL_PLAINTEXT,PEOPLE:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
                "sasl.enabled.mechanisms", "OAUTHBEARER", "super.users", "User:ANONYMOUS",
                "authorizer.class.name", AccessSettings.STANDARD_AUTHORIZER, "offsets.topic.num.partitions", "1"));
        settings.putAll(Map.of("moldau.http.listeners", console, "moldau.oidc.console.url", console,
                "moldau.oidc.client.secret", VendorMock.SECRET, "moldau.oidc.truststore.location", provider.ca,
                "moldau.audit.dir", dir.resolve("audit").toString()));
        settings.putAll(more);
        server = Server.startDevelopment(settings);
        List.of("topic create invoices", "topic create salaries", "acl grant Group:billing all topic invoices")
                .forEach(this::administer);
    }

    String administer(String command) {
        return moldau(Exit.OK, List.of(), command + " -b " + open);
    }

    /// Runs a command, and returns what it has printed.
    String moldau(int exit, List<String> words, String moreWords) {
        var said = new ByteArrayOutputStream();
        var out = new PrintStream(said, true);
        var terminal = new Terminal(new ByteArrayInputStream("record\n".getBytes(UTF_8)), out, out,
                Map.of("XDG_CONFIG_HOME", dir.toString()), false, false, false);
        assertEquals(exit, Main.run(terminal, Stream.concat(words.stream(), Stream.of(moreWords.split(" "))).toList()),
                said::toString);
        return said.toString().strip();
    }

    /// Begins a login, and returns the query with which the provider leads back.
    Map<String, String> begin(SignOnVisitor visitor) throws Exception {
        return VendorMock.form(provider.visit(next(visitor.post("/api/login/begin", "{}"))).getRawQuery());
    }

    SignOnVisitor logIn() throws Exception {
        var visitor = new SignOnVisitor(http, console);
        body(visitor.finish(begin(visitor)));
        return visitor;
    }

    static String body(HttpResponse<String> response) {
        assertEquals(200, response.statusCode(), response.body());
        return response.body();
    }

    /// The page to which a response sends the browser; null if there is none.
    static String next(HttpResponse<String> response) throws ParseException {
        return (String) JSONObjectUtils.parse(body(response)).get("next");
    }

    /// @param json null for a GET
    /// @param headers names and values in turn
    HttpResponse<String> call(String token, String target, String json, String... headers) throws Exception {
        var request = HttpRequest.newBuilder(URI.create(console).resolve(target))
                .headers("Authorization", "Bearer " + token, "Content-Type", "application/json");
        if (headers.length > 0) request.headers(headers);
        if (json != null) request.POST(HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')));
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    /// Stops the node, so that its audit log is complete, and returns one user's entries.
    List<AuditLine> stopAndAudit(String user) throws IOException {
        server.close();
        var lines = new ArrayList<AuditLine>();
        try (var reader = new AuditReader(List.of(dir.resolve("audit")))) {
            for (AuditLine each = reader.next(); each != null; each = reader.next()) {
                if (each.user().equals("User:" + user)) lines.add(each);
            }
        }
        return lines;
    }

    @Override
    public void close() {
        http.shutdownNow();
        server.close();
    }
}
