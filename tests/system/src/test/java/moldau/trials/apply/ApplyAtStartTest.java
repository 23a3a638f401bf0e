package moldau.trials.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.trials.kit.Await;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.JavaCommand;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The image's start script with `MOLDAU_APPLY`. It runs outside an image, with its paths in a temporary directory.
@Tag("long")
@Tag("services")
@Timeout(300)
class ApplyAtStartTest {
    private static final String FILE = """
            topics: {orders: {partitions: 3, replicas: 3, settings: {retention.ms: 30d}}}
            groups: {mailers: {settings: {moldau.share.ttl.ms: 1h}}}
            schemas: {subjects: {orders-value: {versions: [schema: '"int"', schema: '"long"']}}}
            users: {shop: {password: {env: PASSWORD}}}
            """;

    private final List<Integer> ports = Stream.generate(FreePort::next).limit(4).toList();
    private final Map<Integer, Process> nodes = new HashMap<>();
    @TempDir
    Path home;

    /// This is done once, because a start script that ran meanwhile would read an empty file.
    @BeforeEach
    void copyVolumesScript() throws IOException {
        Files.copy(Path.of("../../dist/image/volumes.sh"), home.resolve("volumes.sh"));
    }

    @AfterEach
    void stop() {
        nodes.values().forEach(each -> each.destroyForcibly().onExit().join());
    }

    @Test
    @Tag("slow")
    void threeNodesApplyOneFileAndARestartDeletesNothing() throws Exception {
        start(1, FILE);
        // This producer asks for the topic while the first broker waits for the others, and must not create it.
        try (var early = new KafkaProducer<>(Map.of("bootstrap.servers", address(1), "max.block.ms", 200_000),
                new StringSerializer(), new StringSerializer())) {
            var partitions = CompletableFuture.supplyAsync(() -> early.partitionsFor("orders"));
            awaitWhileRunning("the first broker", () -> log(1).contains("Waiting up to"));
            for (int id = 2; id <= 3; id++) start(id, FILE);
            awaitWhileRunning("the topic", partitions::isDone);
            assertEquals(3, partitions.get().size(), this::logs);
        }
        for (int id = 1; id <= 3; id++) assertTrue(outcome(id).contains("Applied "), outcome(id));
        assertEquals("no changes\n", ExportFromApacheTest.apply(0, address(1), FILE));
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", address(1)))) {
            assertEquals(3, admin.describeTopics(List.of("_schemas")).allTopicNames().get().get("_schemas")
                    .partitions().getFirst().replicas().size());
        }

        nodes.get(3).destroy();
        nodes.get(3).waitFor();
        start(3, FILE.replace("30d", "1d"));
        assertTrue(outcome(3).contains("the plan can delete data"), outcome(3));
        assertEquals("no changes\n", ExportFromApacheTest.apply(0, address(3), FILE));
    }

    @Test
    void aMalformedFileStopsTheStart() throws Exception {
        start(1, FILE + "topics: {}");
        assertEquals(1, nodes.get(1).waitFor());
        assertTrue(outcome(1).contains("line 5: "), outcome(1));
        assertFalse(Files.exists(home.resolve("data-1")));
    }

    /// The controller has the port with the index 0.
    private String address(int id) {
        return "127.0.0.1:" + ports.get(id);
    }

    private void start(int id, String file) throws IOException {
        String moldau = JavaCommand.server(List.of()).stream().map(each -> "'" + each + "'")
                .collect(Collectors.joining(" "));
        Path script = Files.writeString(home.resolve("run-" + id), Files.readString(Path.of("../../dist/image/run"))
                .replace("/mnt/shared", home + "/shared").replace("/opt/kafka/config", home + "/config")
                .replace("/opt/kafka/moldau", moldau));
        var builder = new ProcessBuilder("bash", script.toString());
        builder.environment().putAll(Map.of("KAFKA_NODE_ID", Integer.toString(id),
                "KAFKA_PROCESS_ROLES", id == 1 ? "broker,controller" : "broker",
                "KAFKA_LISTENERS", "PLAINTEXT://" + address(id) + (id == 1 ? ",CONTROLLER://" + address(0) : ""),
                "KAFKA_CONTROLLER_LISTENER_NAMES", "CONTROLLER", "KAFKA_CONTROLLER_QUORUM_VOTERS", "1@" + address(0),
                "KAFKA_LOG_DIRS", home.resolve("data-" + id).toString(), "KAFKA_MOLDAU_HTTP_LISTENERS", "",
                "MOLDAU_APPLY", Files.writeString(home.resolve("file of " + id), file).toString(),
                "PASSWORD", "secret"));
        nodes.put(id, builder.redirectErrorStream(true).redirectOutput(home.resolve(id + ".log").toFile()).start());
    }

    /// Returns a node's log when it has applied the file, given up or ended.
    private String outcome(int id) {
        Await.until(() -> "the outcome of node " + id + logs(),
                () -> !nodes.get(id).isAlive() || log(id).contains("Applied ") || log(id).contains("Could not apply"));
        return log(id);
    }

    private void awaitWhileRunning(String what, BooleanSupplier condition) {
        Await.until(() -> what + logs(), () -> {
            assertTrue(nodes.values().stream().allMatch(Process::isAlive), () -> "a node has ended" + logs());
            return condition.getAsBoolean();
        });
    }

    private String logs() {
        return nodes.keySet().stream().map(id -> "\nnode " + id + ":\n" + log(id)).collect(Collectors.joining());
    }

    private String log(int id) {
        try {
            return Files.readString(home.resolve(id + ".log"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
