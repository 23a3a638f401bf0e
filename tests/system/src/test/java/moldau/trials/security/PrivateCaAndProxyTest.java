package moldau.trials.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;
import moldau.base.Web;
import moldau.base.failure.Exit;
import moldau.base.os.OsWeb;
import moldau.base.tls.Authority;
import moldau.broker.config.SettingsRefused;
import moldau.cli.Main;
import moldau.cli.terminal.Terminal;
import moldau.client.net.Wait;
import moldau.registry.connect.RegistryConversion;
import moldau.server.Server;
import org.apache.kafka.connect.data.Schema;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A webhook and a schema registry have a certificate of a company's own CA, and are reached through a proxy.
@Tag("long")
@Tag("services")
@Timeout(120)
class PrivateCaAndProxyTest {
    @TempDir
    Path home;
    private Pems company;
    private String ca;
    private HttpsServer https;
    private String url;

    @BeforeEach
    void start() throws Exception {
        company = Pems.in(home, "company");
        ca = company.trust().get("ssl.truststore.location");
        https = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        https.setHttpsConfigurator(new HttpsConfigurator(VendorMock.tls(company.authority())));
        https.start();
        url = "https://127.0.0.1:" + https.getAddress().getPort();
    }

    @AfterEach
    void stop() {
        https.stop(0);
    }

    @Test
    void aWarningReachesTheWebhook() throws Exception {
        var posted = new LinkedBlockingQueue<String>();
        https.createContext("/hook", call -> {
            posted.add(call.getRequestHeaders().getFirst("Authorization") + " "
                    + new String(call.getRequestBody().readAllBytes(), UTF_8));
            call.sendResponseHeaders(204, -1);
        });
        try (var proxy = proxy()) {
            // The node warns of this certificate, which expires tomorrow.
            var settings = new HashMap<>(company.identity(Authority.Spec.of("CN=node", "127.0.0.1")));
            settings.putAll(Map.of("listeners", "PLAINTEXT://127.0.0.1:0,SSL://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
                    "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,SSL:SSL,CONTROLLER:PLAINTEXT",
                    "moldau.warnings.url", url.replace("//", "//a:b@") + "/hook", "moldau.warnings.off", "disk-fills",
                    "moldau.warnings.truststore.location", ca, "moldau.warnings.proxy", proxy.url()));
            try (Server _ = node(settings)) {
                String notice = posted.take();
                assertTrue(notice.startsWith("Basic YTpi {") && notice.contains("certificate-ends"), notice);
                assertTrue(proxy.wasUsed());
            }
        }
    }

    @Test
    void theConverterCommandsAndAMirrorReachTheRegistry() throws IOException {
        try (var ofConverter = proxy(); var ofCommands = proxy(); var ofNode = proxy(); Server source = node(Map.of());
                Server target = node(Map.of("moldau.remote.registry.truststore.location", ca,
                        "moldau.remote.registry.proxy", ofNode.url()))) {
            https.createContext("/", call -> forward(call, source));
            var converter = new RegistryConversion();
            converter.configure(Map.of("schema.registry.url", url, "schema.registry.ssl.truststore.location", ca,
                    "proxy.host", "127.0.0.1", "proxy.port", ofConverter.url().split(":")[2]), false);
            converter.fromConnectData("orders", Schema.INT32_SCHEMA, 1);

            var variables = Map.of("MOLDAU_REGISTRY_CA", ca, "MOLDAU_REGISTRY_PROXY", ofCommands.url());
            String listing = "schema ls --registry " + url;
            assertTrue(moldau(Exit.NOT_REACHABLE, target, Map.of(), listing).contains("certificate is not trusted"));
            assertTrue(moldau(Exit.OK, target, variables, listing).contains("orders-value"));

            String mirror = "mirror create old --from " + source.bootstrapServers() + " --schemas-from " + url;
            moldau(Exit.OK, target, variables, mirror + " --dry-run");
            moldau(Exit.OK, target, variables, mirror);
            Wait.inRealTime().every(500)
                    .until(() -> moldau(Exit.OK, target, Map.of(), "schema ls").contains("orders-value"));
            assertTrue(ofConverter.wasUsed() && ofCommands.wasUsed() && ofNode.wasUsed());
        }
    }

    @Test
    void unusableSettingsStopTheStartAndShowNoPassword() {
        for (String prefix : List.of("moldau.warnings.", "moldau.remote.registry.")) {
            String ofProxy = refusal(prefix + "proxy", "http://me:hunter2@127.0.0.1:1");
            assertTrue(ofProxy.contains(prefix + "proxy"), ofProxy);
            assertFalse(ofProxy.contains("hunter2"), ofProxy);
            assertTrue(refusal(prefix + "truststore.location", home + "/none").contains("none cannot be read"));
        }
    }

    private String refusal(String key, String value) {
        return assertThrows(SettingsRefused.class, () -> node(Map.of(key, value))).getMessage();
    }

    private TunnelProxy proxy() throws IOException {
        return new TunnelProxy(https.getAddress().getPort());
    }

    private Server node(Map<String, String> more) throws IOException {
        var settings = new HashMap<>(Map.of("listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
                "log.dirs", Files.createTempDirectory(home, "data").toString(),
                "moldau.http.listeners", "http://127.0.0.1:0"));
        settings.putAll(more);
        return Server.startDevelopment(settings);
    }

    private static void forward(HttpExchange call, Server to) throws IOException {
        try (call) {
            byte[] body = call.getRequestBody().readAllBytes();
            Web.Response response = OsWeb.WEB.send(new Web.Request(call.getRequestMethod(),
                    to.consoleAddress().orElseThrow() + call.getRequestURI(),
                    Map.of("Content-Type", "application/json"), body.length == 0 ? null : body), Web.Route.DEFAULT);
            call.sendResponseHeaders(response.status(), response.body().length);
            call.getResponseBody().write(response.body());
        }
    }

    private static String moldau(int exit, Server at, Map<String, String> variables, String line) {
        var bytes = new ByteArrayOutputStream();
        var out = new PrintStream(bytes, true, UTF_8);
        var terminal = new Terminal(InputStream.nullInputStream(), out, out, variables, false, false, false);
        List<String> words = List.of((line + " -b " + at.bootstrapServers()).split(" "));
        assertEquals(exit, Main.run(terminal, words), () -> bytes.toString(UTF_8));
        return bytes.toString(UTF_8);
    }
}
