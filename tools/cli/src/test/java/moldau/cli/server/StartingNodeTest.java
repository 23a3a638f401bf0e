package moldau.cli.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import moldau.base.failure.Exit;
import moldau.cli.Said;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// `moldau server status` and `moldau server stop` for nodes that serve no clients.
@Timeout(180)
@Tag("long")
@Tag("services")
class StartingNodeTest {
    @TempDir
    Path folder;

    private Process process;
    private String file;

    private void start(String settings) throws IOException {
        file = Files.writeString(folder.resolve("server.properties"), settings + """
                node.id=1
                controller.listener.names=CONTROLLER
                initial.broker.registration.timeout.ms=600000
                moldau.http.listeners=
                log.dirs=""" + folder.resolve("data")).toString();
        Said format = Said.of("", List.of("kafka-storage", "format", "-t", "cluster", "-c", file));
        assertEquals(Exit.OK, format.exit(), format.err());
        process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx256m",
                "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"),
                "moldau.cli.Main", "server", "start", "-c", file)
                .redirectErrorStream(true).redirectOutput(folder.resolve("said").toFile()).start();
    }

    private void awaitStatus(String expected) throws Exception {
        while (!Said.of("", List.of("server", "status", "-c", file)).toString().contains(expected)) {
            assertTrue(process.isAlive(), Files.readString(folder.resolve("said")));
            Thread.sleep(50);
        }
    }

    private void assertStops() throws InterruptedException {
        Said said = Said.of("", List.of("server", "stop", "-c", file));

        assertEquals(Exit.OK, said.exit(), said.err());
        process.waitFor();
        assertTrue(Files.notExists(folder.resolve("data/moldau.node")), "a clean shutdown removes the file");
    }

    @AfterEach
    void end() throws InterruptedException {
        if (process != null) process.destroyForcibly().waitFor();
    }

    @Test
    void aBrokerThatWaitsForItsControllerIsFoundAndStopped() throws Exception {
        try (var silent = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            start("process.roles=broker\nlisteners=PLAINTEXT://127.0.0.1:0\n"
                    + "controller.quorum.voters=2@127.0.0.1:" + silent.getLocalPort() + "\n");

            awaitStatus("process " + process.pid() + " is still starting");
            assertStops();
        }
    }

    @Test
    void aControllerIsReportedAsRunning() throws Exception {
        start("process.roles=controller\nlisteners=CONTROLLER://127.0.0.1:0\ncontroller.quorum.voters=1@127.0.0.1:0\n");

        awaitStatus("  process  " + process.pid());
        assertStops();
    }
}
