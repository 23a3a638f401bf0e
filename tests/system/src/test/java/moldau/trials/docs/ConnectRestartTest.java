package moldau.trials.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import moldau.console.StandaloneConsole;
import moldau.http.CallerClients;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.TestNode;
import moldau.trials.node.ConsoleCaller;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The console restarts a failed task on the bundled Connect worker, and on that of Kafka 3.8.
@Tag("long")
@Tag("slow")
@Tag("connect")
class ConnectRestartTest {
    private static final Path OLDER = ConnectGuideTest.WORKER_JARS.resolveSibling("older-worker");
    private static final String PATH = "/api/connectors/restart";
    private static final String REQUEST = "{'name':'copy','statusTopic':'moldau-connect-status'";

    @TempDir
    Path home;

    @ParameterizedTest
    @ValueSource(strings = {"worker", "older-worker"})
    void aFailedTaskWorksAgain(String worker) throws Exception {
        assumeTrue(Files.exists(OLDER.resolve("connect-file.jar")),
                "the Connect workers are not downloaded; .ci/run downloads them");
        var setup = new StandaloneConsole.Setup(0, false, StandaloneConsole.Mode.READ_WRITE, List.of(), List.of());
        try (var node = TestNode.alone(home.resolve("node"), Map.of()); var shell = new PageSession(home);
                var clients = new CallerClients(node.bootstrap());
                var console = new StandaloneConsole(clients, setup)) {
            var page = new ConsoleCaller(console.link());
            shell.export("MOLDAU_BROKERS", node.bootstrap());
            startSinkIntoMissingDirectory(shell, worker);
            page.await("/api/connectors", "FAILED");
            Files.createDirectory(home.resolve("out"));

            assertTrue(page.post(409, PATH, REQUEST + ",'configTopic':'lines'}").contains("does not hold"));
            page.post(200, PATH, REQUEST + ",'onlyFailed':true}");

            shell.repeatUntil("cat out/lines.txt", "one");
            assertEquals("one\n", Files.readString(home.resolve("out/lines.txt")));
            page.post(200, PATH, REQUEST + ",'onlyFailed':false}");
        }
    }

    private void startSinkIntoMissingDirectory(PageSession shell, String worker) throws Exception {
        Path plugins = Files.createDirectories(home.resolve("moldau-connect/plugins"));
        Files.copy(OLDER.resolve("connect-file.jar"), plugins.resolve("connect-file.jar"));
        shell.export("MOLDAU_CONNECT_LIB", OLDER.resolveSibling(worker).toString());
        shell.export("KAFKA_OPTS", "-XX:TieredStopAtLevel=1");
        shell.save("copy.properties", """
                name=copy
                connector.class=org.apache.kafka.connect.file.FileStreamSinkConnector
                file=out/lines.txt
                topics=lines
                value.converter=org.apache.kafka.connect.storage.StringConverter
                """);
        shell.type("./moldau topic create lines --partitions 1");
        shell.type("echo one | ./moldau produce lines");
        shell.startUntil("./moldau connect copy.properties --set plugin.discovery=service_load --port "
                + FreePort.next(), "The worker is ready");
    }
}
