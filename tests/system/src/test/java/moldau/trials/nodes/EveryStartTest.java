package moldau.trials.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import moldau.cli.local.NodeFile;
import moldau.trials.kit.Await;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.JavaCommand;
import moldau.trials.security.Machine;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Each documented way to start three nodes, with nothing set but addresses and directories. Node 1 loses its disk
/// while librdkafka writes, and every acknowledged record, offset and schema must be there. Where the cluster grows,
/// all of those begin on that node alone. The chart's way is in `dist/trials/chart.sh`.
@Tag("long")
@Tag("services")
@Timeout(300)
class EveryStartTest {
    private static final String PYTHON = System.getenv("MOLDAU_CONFLUENT_PYTHON");
    private static final Path WRITER =
            Path.of("src/test/resources/moldau/trials/nodes/steady_orders.py").toAbsolutePath();
    private static final String CLUSTER_ID = "4L6g3nShT-eMCtK--X86sw";
    private static final String HOST = "127.0.0.1";
    /// The console's usual port is not this test's.
    private static final List<String> NO_CONSOLE = List.of("--set", "moldau.http.listeners=");

    @TempDir
    Path home;

    private final List<Machine> machines = new ArrayList<>();
    private final List<Process> others = new ArrayList<>();
    /// Of clients. Each node's controller has the next one.
    private final List<Integer> ports = new ArrayList<>();
    /// How commands and librdkafka log in.
    private List<String> ofCommands = List.of();
    private List<String> ofWriter = List.of();
    private Process writer;
    private BufferedReader written;

    @BeforeEach
    void setUpMachines() {
        assumeTrue(PYTHON != null, "confluent-kafka is not installed");
        int first = FreePort.next();
        for (int id = 1; id <= 3; id++) {
            machines.add(new Machine(home.resolve("machine" + id)));
            ports.add(first + 2 * (id - 1));
        }
    }

    @AfterEach
    void endProcesses() throws InterruptedException {
        for (Process each : others) each.destroyForcibly().waitFor();
        for (Machine each : machines) each.close();
    }

    private Machine machine(int id) {
        return machines.get(id - 1);
    }

    private String address(int id) {
        return HOST + ":" + ports.get(id - 1);
    }

    private String controller(int id) {
        return HOST + ":" + (ports.get(id - 1) + 1);
    }

    private String voters() {
        return IntStream.rangeClosed(1, 3).mapToObj(id -> id + "@" + controller(id)).collect(Collectors.joining(","));
    }

    private Machine.Running start(int id, String input, String... options) throws Exception {
        return machine(id).start(input, Stream.of(List.of("server", "start"), List.of(options), NO_CONSOLE)
                .flatMap(List::stream).toArray(String[]::new));
    }

    private void joinTheFirst() throws Exception {
        for (int id = 2; id <= 3; id++) {
            start(id, "", "--join", address(1), "--listen", HOST, "--port", "" + ports.get(id - 1)).until("ready in");
        }
    }

    private CommandOutput moldau(String... words) {
        return CommandOutput.of(address(1) + "," + address(2) + "," + address(3),
                Stream.concat(Stream.of(words), ofCommands.stream()).toArray(String[]::new));
    }

    private void beginUse() throws Exception {
        moldau("topic", "create", "orders", "-p", "3").succeeded();
        Path schema = Files.writeString(home.resolve("order.avsc"), "{\"type\":\"string\"}");
        moldau("schema", "add", "orders-value", schema.toString()).succeeded();
        var command = new ArrayList<>(List.of(PYTHON, WRITER.toString(),
                "bootstrap.servers", address(1) + "," + address(2) + "," + address(3)));
        command.addAll(ofWriter);
        writer = new ProcessBuilder(command).redirectError(home.resolve("writer.log").toFile()).start();
        others.add(writer);
        written = writer.inputReader();
        assertEquals("writing", written.readLine(), () -> "see " + home.resolve("writer.log"));
    }

    private void awaitThreeCopies() {
        for (String topic : List.of("orders", "__consumer_offsets", "_schemas")) {
            var words = new ArrayList<>(List.of("kafka-configs", "--describe", "--all", "--topic", topic,
                    "--bootstrap-server", address(1)));
            words.addAll(ofCommands);
            Await.until("the minimum of " + topic,
                    () -> CommandOutput.of(words).out().contains(" min.insync.replicas=2 "));
        }
        Await.until("three voters", () -> moldau("quorum", "status").out().contains("3 voters"));
    }

    /// The node never returns, so nothing is read from its disk again.
    private void loseTheFirstAndVerify(ProcessHandle first) throws Exception {
        awaitThreeCopies();
        first.destroyForcibly();
        first.onExit().join();
        Await.until("new leaders", () -> moldau("cluster", "status").out()
                .matches("(?s).*2 of 3 nodes run.* 0 without a leader.*"));
        try (var input = writer.outputWriter()) {
            input.write("enough\n");
        }

        assertEquals(List.of("0 refused", "offset 7", "0 missing"), written.lines().toList());
        assertTrue(moldau("schema", "get", "orders-value").succeeded().contains("string"));
    }

    @Test
    void listenAndLaterJoin() throws Exception {
        Machine.Running first = start(1, "", "--listen", HOST, "--port", "" + ports.getFirst());
        first.until("ready in");
        beginUse();
        joinTheFirst();

        loseTheFirstAndVerify(first.process().toHandle());
    }

    @Test
    @Tag("slow")
    void secureAndLaterJoin() throws Exception {
        // The invitation takes the port after the first node's controller.
        ports.set(1, ports.getLast() + 2);
        Machine.Running first = start(1, "", "--secure", "--listen", HOST, "--port", "" + ports.getFirst());
        String screen = first.until("server stop");
        Path folder = machine(1).file("moldau-secure");
        ofCommands = List.of("--command-config", folder.resolve("client.properties").toString());
        ofWriter = Files.readAllLines(folder.resolve("client.librdkafka.properties")).stream()
                .filter(each -> each.contains("=") && !each.startsWith("#") && !each.startsWith("bootstrap"))
                .flatMap(each -> Stream.of(each.split("=", 2))).toList();
        beginUse();
        Matcher invitation = Pattern.compile("--secure --join (\\S+)").matcher(screen);
        assertTrue(invitation.find());
        String token = Files.readString(folder.resolve("join.token")).strip();
        assertFalse(screen.contains(token), "the token is in a log");
        for (int id = 2; id <= 3; id++) {
            start(id, token, "--secure", "--join", invitation.group(1), "--port", "" + ports.get(id - 1))
                    .until("ready in");
            assertEquals(-1, Files.mismatch(folder.resolve("metrics.token"),
                    machine(id).file("moldau-secure/metrics.token")));
        }
        Await.until("the end of the invitation", () -> Files.notExists(folder.resolve("join.token")));

        loseTheFirstAndVerify(first.process().toHandle());
    }

    /// This is the file of the Debian package too.
    @Test
    @Tag("slow")
    void theShippedFileAndLaterJoin() throws Exception {
        Files.writeString(machine(1).file("server.properties"),
                Files.readString(Path.of("../../config/server.properties"))
                        .replace(HOST + ":9092", address(1)).replace(HOST + ":9093", controller(1)));
        Machine.Said unformatted = machine(1).run("", "server", "start", "-c", "server.properties");
        assertTrue(unformatted.text().contains("is new, or has lost its data"), unformatted.text());
        Machine.Running first = start(1, "", "-c", "server.properties", "--format");
        first.until("Kafka Server started");
        beginUse();
        joinTheFirst();

        loseTheFirstAndVerify(first.process().toHandle());
        Machine.Said again =
                machine(1).run("", "server", "start", "-c", "server.properties", "--set", "log.dirs=new", "--format");
        assertTrue(again.text().contains("a cluster already has this address"), again.text());
    }

    @Test
    @Tag("slow")
    void filesOfTheUsersOwn() throws Exception {
        var nodes = new ArrayList<Machine.Running>();
        for (int id = 1; id <= 3; id++) {
            Files.write(machine(id).file("server.properties"), List.of("process.roles=broker,controller",
                    "node.id=" + id, "listeners=PLAINTEXT://" + address(id) + ",CONTROLLER://" + controller(id),
                    "controller.listener.names=CONTROLLER", "controller.quorum.voters=" + voters(), "log.dirs=data"));
            machine(id).ok("kafka-storage", "format", "-t", CLUSTER_ID, "-c", "server.properties");
            nodes.add(start(id, "", "-c", "server.properties"));
        }
        for (Machine.Running each : nodes) each.until("Kafka Server started");
        beginUse();

        loseTheFirstAndVerify(nodes.getFirst().process().toHandle());
    }

    /// The image runs this command.
    @Test
    @Tag("slow")
    void theVariablesOfApachesImage() throws Exception {
        for (int id = 1; id <= 3; id++) {
            var node = new ProcessBuilder(JavaCommand.server(List.of(), "server", "start", "--format"))
                    .redirectErrorStream(true).redirectOutput(machine(id).file("log").toFile());
            node.environment().putAll(Map.of("CLUSTER_ID", CLUSTER_ID, "KAFKA_NODE_ID", "" + id,
                    "KAFKA_PROCESS_ROLES", "broker,controller", "KAFKA_CONTROLLER_QUORUM_VOTERS", voters(),
                    "KAFKA_LISTENERS", "PLAINTEXT://" + address(id) + ",CONTROLLER://" + controller(id),
                    "KAFKA_CONTROLLER_LISTENER_NAMES", "CONTROLLER", "KAFKA_MOLDAU_HTTP_LISTENERS", "",
                    "KAFKA_LOG_DIRS", machine(id).file("data").toString()));
            others.add(node.start());
        }
        Await.until("three nodes", () -> moldau("cluster", "status").out().contains("3 of 3 nodes run"));
        beginUse();

        loseTheFirstAndVerify(others.getFirst().toHandle());
    }

    @Test
    @Tag("slow")
    void clusterUp() throws Exception {
        try {
            machine(1).ok("cluster", "up", "--port", "" + ports.getFirst());
            beginUse();

            long pid = NodeFile.read(machine(1).file("moldau-cluster/node-1/data").toString()).pid();
            loseTheFirstAndVerify(ProcessHandle.of(pid).orElseThrow());
        } finally {
            machine(1).ok("cluster", "down");
        }
    }
}
