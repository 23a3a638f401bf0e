package moldau.trials.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.TestNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Apache's file connector of Kafka 3.8 runs under `moldau connect`, on the bundled worker and on that of its release.
@Tag("long")
@Tag("slow")
@Tag("connect")
class OlderConnectTest {
    private static final Path OLDER = ConnectGuideTest.WORKER_JARS.resolveSibling("older-worker");

    @TempDir
    Path home;

    @ParameterizedTest
    @ValueSource(strings = {"worker", "older-worker"})
    void aFileBecomesRecordsAndTheWorkerLogs(String worker) throws Exception {
        assumeTrue(Files.exists(OLDER.resolve("connect-file.jar")),
                "the Connect workers are not downloaded; .ci/run downloads them");
        Path plugins = Files.createDirectories(home.resolve("moldau-connect/plugins"));
        Files.copy(OLDER.resolve("connect-file.jar"), plugins.resolve("connect-file.jar"));
        try (var node = TestNode.alone(home.resolve("node"), Map.of()); var reader = new PageSession(home)) {
            reader.export("MOLDAU_CONNECT_LIB", OLDER.resolveSibling(worker).toString());
            reader.export("MOLDAU_BROKERS", node.bootstrap());
            reader.export("KAFKA_OPTS", "-XX:TieredStopAtLevel=1");
            reader.export("CONNECT_SECRET_UNUSED", "makes the workers ask for a password");
            reader.save("lines.txt", "one\ntwo\n");
            reader.save("lines.properties", """
                    name=lines
                    connector.class=org.apache.kafka.connect.file.FileStreamSourceConnector
                    file=lines.txt
                    topic=lines
                    value.converter=org.apache.kafka.connect.storage.StringConverter
                    """);
            reader.type("./moldau topic create lines --partitions 1");

            int port = FreePort.next();
            reader.startUntil("./moldau connect lines.properties --verbose --set plugin.discovery=service_load"
                    + " --port " + port, "The worker is ready");

            reader.type("./moldau consume lines --from-beginning -n 2");
            assertEquals("one\ntwo\n", reader.output("consume lines"));
            assertTrue(reader.output("./moldau connect").contains("INFO Kafka Connect started"), reader::transcript);

            String status = "curl -s --noproxy '*' -o /dev/null -w '%{http_code}' 127.0.0.1:" + port + "/connectors";
            reader.type(status + " | grep 401");
            reader.type(status + " -H 'Host: other.example' | grep 403");
            aSecondWorkerForwardsToTheLeader(reader);
        }
    }

    private static void aSecondWorkerForwardsToTheLeader(PageSession reader) throws Exception {
        reader.save("more.properties", """
                name=more
                connector.class=org.apache.kafka.connect.file.FileStreamSourceConnector
                file=lines.txt
                topic=lines
                """);
        reader.startUntil("./moldau connect more.properties --set plugin.discovery=service_load --port "
                + FreePort.next(), "The worker is ready");
        reader.type("./moldau consume lines --from-beginning -n 4");
        assertTrue(reader.output("-n 4").contains("\"two\""), reader::transcript);
    }
}
