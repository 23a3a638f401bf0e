package moldau.cli.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import moldau.cli.Said;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Which processes `kafka-server-stop.sh --node-id` ends. Shells with the arguments of nodes stand in for nodes.
@EnabledOnOs(OS.LINUX)
class KafkaServerStopTest {
    /// No other node on this machine has this id.
    private static final long ID = 1_000_000_000 + ProcessHandle.current().pid();
    private static final int TERMINATED = 143;

    @TempDir
    Path folder;

    private final List<Process> started = new ArrayList<>();

    @AfterEach
    void end() {
        started.forEach(Process::destroyForcibly);
    }

    private Path file(String name, long id) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.writeString(folder.resolve(name), "node.id=" + id + "\nprocess.roles=broker\n");
    }

    private Process node(Map<String, String> variables, String... words) throws IOException {
        var command = new ArrayList<>(List.of("bash", "-c", "echo; read; exit 0",
                "-Dcom.sun.management.config.file=management.properties", "moldau.cli.Main"));
        command.addAll(List.of(words));
        var builder = new ProcessBuilder(command).directory(folder.toFile());
        builder.environment().putAll(variables);
        Process process = builder.start();
        started.add(process);
        assertEquals('\n', process.getInputStream().read());
        return process;
    }

    private void assertStops(List<Process> wanted) throws Exception {
        Said.of("", List.of("kafka-server-stop", "--node-id=" + ID));
        for (Process each : started) {
            each.getOutputStream().close();
            assertEquals(wanted.contains(each) ? TERMINATED : 0, each.waitFor(), "node " + started.indexOf(each));
        }
    }

    @Test
    void aNodeIsFoundHoweverItWasGivenItsId() throws Exception {
        file("config/kafka.conf", ID);
        file("other.properties", 1);
        file("moldau-node/server.properties", ID);

        assertStops(List.of(
                node(Map.of(), "kafka-server-start", "config/kafka.conf"),
                node(Map.of(), "kafka-server-start", "other.properties", "--override", "node.id=" + ID),
                node(Map.of(), "server", "start", "--join", "127.0.0.1:9092"),
                node(Map.of("KAFKA_NODE_ID", "" + ID), "server", "start", "-c", "other.properties")));
    }

    @Test
    void aNodeIsFoundBehindALongCommandLine() throws Exception {
        file("server.properties", ID);

        assertStops(List.of(node(Map.of(), "kafka-server-start", "server.properties",
                "--override", "super.users=" + "User:someone;".repeat(6_000))));
    }

    @Test
    void placeholdersInTheFileAreFilledFromTheNodesVariables() throws Exception {
        Files.writeString(file("server.properties", ID), """
                config.providers=env
                config.providers.env.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider
                ssl.key.password=${env:SECRET_OF_THE_SERVICE}
                """, StandardOpenOption.APPEND);

        assertStops(List.of(node(Map.of("SECRET_OF_THE_SERVICE", "x"), "kafka-server-start", "server.properties")));
    }

    @Test
    void aNodeWithAnotherIdKeepsRunning() throws Exception {
        String shared = file("server.properties", ID).toString();
        file("other.properties", 1);
        node(Map.of(), "kafka-server-start", shared, "--override", "node.id=2");
        node(Map.of("KAFKA_NODE_ID", "2"), "-c", shared);
        node(Map.of("KAFKA_NODE_ID", "" + ID), "kafka-server-start", "other.properties");

        assertStops(List.of(node(Map.of(), "kafka-server-start", shared)));
    }
}
