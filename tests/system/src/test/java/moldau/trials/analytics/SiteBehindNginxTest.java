package moldau.trials.analytics;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.NodeProcess;
import moldau.trials.node.Browser;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/// Chromium visits two sites behind nginx in known ways, and then reads every figure of the dashboard. The shop has the
/// script tag, and the blog is counted from its access log. In between, the node and the service are killed.
@Tag("long")
@Tag("slow")
@Timeout(value = 6, unit = TimeUnit.MINUTES)
@Tag("browser")
class SiteBehindNginxTest {
    @TempDir
    Path home;

    @Test
    void everyFigureIsRightAfterAKilledNodeAndARestart() throws Exception {
        Path program = Stream.of(System.getenv("PATH").split(":")).map(each -> Path.of(each, "nginx"))
                .filter(Files::isExecutable).findFirst().orElse(null);
        assumeTrue(program != null, "nginx is not installed");
        int port = FreePort.next();
        String[] options = {"--country-header", "X-Country", "--funnel", "shop.example=/,/pricing,Signup",
            "--follow", "blog.example=" + Files.createFile(home.resolve("blog.log"))};
        try (NodeProcess node = NodeProcess.in(Files.createDirectory(home.resolve("node"))).start();
                var service = new AnalyticsProcess(home, node.bootstrap(), "shop.example,blog.example", List.of())) {
            Process nginx = startNginx(program, port, service);
            HttpServer faults = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            try {
                service.start(options);
                on(faults, "/kill-node", node::kill);
                on(faults, "/start-node", node::start);
                on(faults, "/restart-service", () -> {
                    service.kill();
                    service.start(options);
                });
                faults.start();

                Browser.walk(home, "analytics.mjs", Integer.toString(port),
                        Integer.toString(faults.getAddress().getPort()), AnalyticsProcess.PASSWORD);
            } finally {
                faults.stop(0);
                nginx.destroyForcibly().waitFor();
            }
        }
    }

    /// Lets the browser's script cause a fault. The response is empty unless that fails.
    private static void on(HttpServer faults, String path, Executable fault) {
        faults.createContext(path, exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                try {
                    fault.execute();
                } catch (Throwable e) {
                    exchange.getResponseBody().write(e.toString().getBytes(StandardCharsets.UTF_8));
                }
            }
        });
    }

    private Process startNginx(Path program, int port, AnalyticsProcess service) throws IOException {
        String settings = Files.readString(Path.of("src/test/resources/moldau/trials/analytics/nginx.conf"))
                .replace("SITE_PORT", Integer.toString(port))
                .replace("COLLECTOR_PORT", Integer.toString(service.collectorPort))
                .replace("DASHBOARD_PORT", Integer.toString(service.dashboardPort));
        Path file = Files.writeString(home.resolve("nginx.conf"), settings);
        return new ProcessBuilder(program.toString(), "-p", home.toString(), "-e", "stderr", "-c", file.toString())
                .redirectErrorStream(true).redirectOutput(home.resolve("nginx.log").toFile()).start();
    }
}
