package moldau.trials.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The faults of a [Lan] really happen. A fault that did nothing would let other tests pass for no reason.
@Tag("long")
@Tag("slow")
@Tag("services")
class LanTest {
    private static final String ECHO = """
            import socketserver
            class Echo(socketserver.StreamRequestHandler):
                def handle(self):
                    for line in self.rfile: self.wfile.write(line)
            server = socketserver.ThreadingTCPServer(('', 7), Echo)
            print('ready', flush=True)
            server.serve_forever()""";

    private Lan lan;
    private Host server;
    private Host client;

    @BeforeEach
    void start(@TempDir Path dir) {
        lan = new Lan(dir);
        server = lan.add("server");
        client = lan.add("client");
        server.start("echo.log", List.of("python3", "-c", ECHO));
        Lan.await(() -> server.read("echo.log"), () -> server.read("echo.log").contains("ready"));
    }

    @AfterEach
    void stop() {
        if (lan != null) lan.close();
    }

    /// Returns `ping`, `silent` or `failed`.
    private String echo(int idleSeconds, int waitSeconds) {
        return client.run("""
                timeout %d bash -ec 'exec 3<> /dev/tcp/server/7; sleep %d; echo ping >&3; head -1 <&3' 2> /dev/null \\
                  || { [ $? = 124 ] && echo silent || echo failed; }"""
                .formatted(idleSeconds + waitSeconds, idleSeconds)).strip();
    }

    @Test
    void aNameLeadsNowhereUntilTheNameServerHasTheNewAddress() {
        lan.renumber(server);
        assertEquals("silent", echo(0, 1));

        lan.names().set("server", server.address());
        assertEquals("ping", echo(0, 60));

        lan.names().setDown(true);
        assertEquals("silent", echo(0, 1));

        lan.names().setDown(false);
        lan.names().remove("server");
        assertEquals("failed", echo(0, 60));
    }

    @Test
    void theRouterDropsUntilItIsHealed() {
        lan.router().drop(server, client);
        assertEquals("silent", echo(0, 1));

        lan.router().heal();
        assertEquals("ping", echo(0, 60));

        lan.router().cutOff(server);
        assertEquals("silent", echo(0, 1));
    }

    @Test
    void theRouterDelaysEachRoundTrip() {
        lan.router().delay(server, Duration.ofMillis(400));
        long began = System.nanoTime();

        assertEquals("ping", echo(0, 60));

        assertTrue(System.nanoTime() - began >= Duration.ofMillis(800).toNanos());
        lan.router().delay(server, Duration.ZERO);
        assertEquals("ping", echo(0, 60));
    }

    @Test
    void theRouterForgetsAnIdleConnection() {
        lan.router().forgetIdleConnections(Duration.ofSeconds(60));
        assertEquals("ping", echo(0, 50));

        lan.router().forgetIdleConnections(Duration.ofSeconds(1));
        assertEquals("silent", echo(3, 1));
    }
}
