package moldau.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import moldau.base.metrics.Readings;
import moldau.broker.metrics.LastingFailure;
import moldau.console.api.Apis;
import moldau.console.api.NodeMemory;
import moldau.console.api.Pulse;
import moldau.http.CallerClients;
import moldau.registry.rest.LocalRegistry;
import moldau.server.audit.AuditLine;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Asks the console, the registry and the REST proxy for their routes. Each one but a GET is taken to change something,
/// and must leave an entry in the audit log, unless it is listed here.
@Tag("long")
@Tag("services")
@Tag("moldau.broker.audit")
@Timeout(180)
class EveryRouteIsAuditedTest {
    private static final String CALLER = "127.0.0.2";
    private static final String SCHEMA = "{'schema':'\\'int\\''}";
    private static final String LOOKS_UP = "POST (subjects/\\*|compatibility/.*|.*/search/versions|.*/meta)";

    @TempDir
    static Path dir;

    private static NodeServer server;
    private static AuditProbe log;
    private static String console;
    private static String token;
    private static String cookie;
    private static String basic;

    @BeforeAll
    @Timeout(180)
    static void start() throws IOException {
        server = NodeServer.startDevelopment(Map.of("log.dirs", dir.resolve("data").toString(),
                "listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0", "offsets.topic.num.partitions", "1",
                "moldau.http.listeners", "http://127.0.0.1:0", "moldau.rest.listeners", "http://127.0.0.1:0",
                "moldau.http.password", "sesame", "moldau.durability", "replicated",
                "moldau.audit.dir", dir.resolve("audit").toString(), "moldau.audit.required", "true"));
        log = new AuditProbe(dir.resolve("audit"), List.of(server));
        console = server.consoleAddress().orElseThrow();
        token = "X-Moldau-Token: " + http(console, "GET /api/token", "").split("\r\n\r\n")[1];
        cookie = logIn("sesame");
        basic = "Authorization: Basic " + Base64.getEncoder().encodeToString("admin:sesame".getBytes());
    }

    @AfterAll
    static void stop() throws IOException {
        server.close();
        for (AuditLine each : log.read()) assertFalse(each.text().contains("sesame"), each.text());
    }

    private static String logIn(String password) throws IOException {
        return "Cookie: " + http(console, "POST /api/login", "{'user':'admin','password':'" + password + "'}", token)
                .replaceAll("(?s).*Set-Cookie: ([^;]*).*", "$1");
    }

    /// @param body with single quotes for double ones
    private static String http(String address, String line, String body, String... headers) throws IOException {
        URI at = URI.create(address);
        try (var socket = new Socket(at.getHost(), at.getPort(), InetAddress.ofLiteral(CALLER), 0)) {
            var request = new StringBuilder(line + " HTTP/1.0\r\nHost: 127.0.0.1\r\nContent-Type: application/json");
            for (String each : headers) request.append("\r\n").append(each);
            request.append("\r\nContent-Length: " + body.length() + "\r\n\r\n" + body.replace('\'', '"'));
            socket.getOutputStream().write(request.toString().getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /// Sends a request, and returns the entries that a service has made of it.
    private static List<String> entries(String service, String line, String body) throws Exception {
        int before = log.all().size();
        if (service.equals("rest-proxy")) http(server.restAddress().orElseThrow(), line, body);
        else http(console, line, body, token, service.equals("console") ? cookie : basic);
        return since(before, service).stream().filter(each -> !each.operation().equals("Logon"))
                .map(it -> it.operation() + " " + it.get("resources", "name") + " " + it.outcome()).toList();
    }

    /// Without the broker's entries, which name a listener. This console has its own password, so it makes its own.
    private static List<AuditLine> since(int before, String service) throws Exception {
        return log.all().stream().skip(before).filter(it -> it.service().equals(service) && it.from().equals(CALLER))
                .filter(it -> it.get("dst_endpoint", "svc_name").isEmpty()).toList();
    }

    private static void eachHasAnEntry(String service, List<String> routes, String exempt) throws Exception {
        var without = new ArrayList<String>();
        List<String> changes = routes.stream().filter(it -> !it.startsWith("GET") && !it.matches(exempt)).toList();
        for (String each : changes) {
            List<String> entries = entries(service, each.replaceAll("\\{\\w+}", "0"), "{}");
            if (entries.size() != 1 || !entries.getFirst().startsWith(each + " ")) without.add(each + entries);
        }
        assertTrue(changes.size() > 15, changes::toString);
        assertEquals(List.of(), without);
    }

    @Test
    void everyChangeOfTheConsoleHasAnEntry() throws Exception {
        try (var clients = new CallerClients(server.bootstrapServers())) {
            var routes = Apis.of(clients, "", List.of(), new Pulse(Readings::new, 1), NodeMemory.NONE);
            eachHasAnEntry("console", routes.lines(), "POST /api/stream/.*");
        }
    }

    @Test
    void everyWriteOfTheRestProxyHasAnEntry() throws Exception {
        // These are for preflights, for scripts that wait for the proxy, and for paths that do not exist.
        eachHasAnEntry("rest-proxy", server.restRoutes(), "\\w+ /\\*?");
    }

    @Test
    void everyChangeOfTheRegistryHasAnEntry() throws Exception {
        String artifacts = "groups/*/artifacts";
        String[][] steps = {
            {"POST subjects/*/versions", "a", SCHEMA, "RegisterSchema a success"},
            {"POST subjects/*/versions", "a", SCHEMA},
            {"POST subjects/*/versions", "a", "{'schema':'\\'string\\''}", "POST /subjects/a/versions a failure"},
            {"PUT config", "", "{'compatibility':'NONE'}", "AlterSubjectConfig <default> success"},
            {"DELETE config", "", "", "AlterSubjectConfig <default> success"},
            {"PUT config/*", "a", "{'compatibility':'NONE'}", "AlterSubjectConfig a success"},
            {"DELETE config/*", "a", "", "AlterSubjectConfig a success"},
            {"PUT mode", "", "{'mode':'READWRITE'}", "AlterSubjectMode <default> success"},
            {"DELETE mode", "", "", "AlterSubjectMode <default> success"},
            {"PUT mode/*", "a", "{'mode':'READONLY'}", "AlterSubjectMode a success"},
            {"DELETE mode/*", "a", "", "AlterSubjectMode a success"},
            {"POST subjects/*/versions", "1", SCHEMA, "RegisterSchema 1 success"},
            {"DELETE subjects/*/versions/*", "1", "", "DeleteSchema 1 success"},
            {"DELETE subjects/*", "a", "", "DeleteSubject a success"},
            {"POST subjects/*/versions", ":.c:b", SCHEMA, "AlterContext .c success", "RegisterSchema :.c:b success"},
            {"DELETE contexts/*", ".c", "", "DELETE /contexts/.c  failure"},
            {"DELETE subjects/*", ":.c:b", "", "DeleteSubject :.c:b success"},
            {"DELETE subjects/*", ":.c:b?permanent=true", "", "DeleteSchema :.c:b success"},
            {"DELETE contexts/*", ".c", "", "AlterContext .c success"},
            {"POST apis/registry/v2/" + artifacts, "g", "{}", "POST /apis/registry/v2/groups/g/artifacts  failure"},
            {"POST apis/registry/v3/" + artifacts, "g", "{}", "POST /apis/registry/v3/groups/g/artifacts  failure"}};
        var untried = new TreeSet<>(LocalRegistry.routes());
        untried.removeIf(each -> each.startsWith("GET") || each.matches(LOOKS_UP));
        var wrong = new ArrayList<String>();
        for (String[] step : steps) {
            untried.remove(step[0]);
            List<String> entries = entries("registry", step[0].replace(" ", " /").replace("*", step[1]), step[2]);
            if (!entries.equals(List.of(step).subList(3, step.length))) wrong.add(step[0] + " " + entries);
        }
        assertEquals(List.of(), wrong);
        assertEquals(Set.of(), untried);
    }

    @Test
    void readsAndWritesOfRecordsHaveEntriesAndADryRunHasNone() throws Exception {
        assertEquals(List.of("POST /api/topics t success"), entries("console", "POST /api/topics", "{'name':'t'}"));
        assertEquals(List.of(), entries("console", "POST /api/topics/t/partitions", "{'count':2,'dry':true}"));
        assertEquals(List.of("POST /api/topics/{topic}/records t success"),
                entries("console", "POST /api/topics/t/records", "{'value':'sesame'}"));
        assertEquals(List.of("GET /api/topics/{topic}/records t success"),
                entries("console", "GET /api/topics/t/records?text=sesame", ""));
        assertEquals(List.of("GET /api/topics/{topic}/export t success"),
                entries("console", "GET /api/topics/t/export", ""));
        assertEquals(List.of("GET /topics/{topic}/records t success"),
                entries("rest-proxy", "GET /topics/t/records", ""));
        assertEquals(List.of(), entries("console", "GET /api/topics", ""));
        assertEquals(List.of("POST /api/topics/{topic}/delete t success"),
                entries("console", "POST /api/topics/t/delete", "{'dry':true}"));
    }

    @Test
    void loginsLogoutsAndRefusalsHaveEntries() throws Exception {
        int before = log.all().size();

        logIn("wrong-sesame");
        String mine = logIn("sesame");
        http(console, "POST /api/logout", "{}", token, mine);
        http(console, "POST /api/topics", "{}", token, mine);

        assertEquals(List.of("User:admin Logon denied", "User:admin Logon success", "User:admin Logoff success",
                "unknown POST /api/topics denied"), since(before, "console").stream()
                .map(it -> it.user() + " " + it.operation() + " " + it.outcome()).toList());
    }

    @Test
    void whileTheLogFailsTheNodeWarnsAndRefusesChangesButNotAKnownSchema() throws Exception {
        http(console, "POST /subjects/known/versions", SCHEMA, basic);
        Path file = dir.resolve("audit/audit-1.jsonl");
        Path link = Files.createSymbolicLink(dir.resolve("link"), dir.resolve("missing/file"));
        Files.createLink(dir.resolve("kept"), file);
        Files.move(link, file, StandardCopyOption.ATOMIC_MOVE);
        try {
            logIn("sesame");
            while (!server.node().audit().refusesChanges()) Thread.sleep(5);

            assertTrue(http(console, "POST /api/topics", "{'name':'late'}", token, cookie).contains("audit log"));
            assertTrue(http(console, "POST /subjects/new/versions", SCHEMA, basic).contains("audit log"));
            assertTrue(http(console, "POST /subjects/known/versions", SCHEMA, basic).contains("{\"id\":"));
            assertTrue(server.node().vitals().lastingFailures(1).stream()
                    .anyMatch(each -> each.kind() == LastingFailure.Kind.AUDIT_LOG_FAILS));
        } finally {
            Files.move(dir.resolve("kept"), file, StandardCopyOption.ATOMIC_MOVE);
            while (server.node().audit().refusesChanges()) Thread.sleep(5);
        }
    }
}
