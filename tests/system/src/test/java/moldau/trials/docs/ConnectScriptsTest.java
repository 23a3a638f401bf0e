package moldau.trials.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import moldau.base.failure.Exit;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.TestNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The `connect-*.sh` scripts start Apache's programs, as the reference says.
@Tag("long")
@Tag("slow")
@Tag("connect")
class ConnectScriptsTest {
    @TempDir
    Path home;

    @Test
    void theScriptsRunApachesProgramsOrSayWhyNot() throws Exception {
        assumeTrue(Files.exists(ConnectGuideTest.WORKER_JARS.resolve("connect-runtime.jar")),
                "the Connect worker is not downloaded; .ci/run downloads it");
        try (var node = TestNode.alone(home.resolve("node"), Map.of()); var reader = new PageSession(home);
                var taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            reader.export("MOLDAU_CONNECT_LIB", ConnectGuideTest.WORKER_JARS.toString());
            reader.export("MOLDAU_BROKERS", node.bootstrap());
            reader.export("KAFKA_OPTS", "-XX:TieredStopAtLevel=1");
            reader.save("worker.properties", "plugin.discovery=service_load\n"
                    + "listeners=http://127.0.0.1:" + FreePort.next());

            reader.startUntil("bin/connect-standalone.sh worker.properties", "Kafka Connect started");
            reader.stop("connect-standalone.sh");
            assertTrue(reader.output("connect-standalone.sh").contains("Kafka Connect stopped"));
            assertTrue(Files.isDirectory(home.resolve("moldau-connect")));

            reader.type("bin/connect-plugin-path.sh list --plugin-path moldau-connect");
            assertTrue(reader.output("connect-plugin-path.sh").contains("Total plugins"));

            assertEquals(Exit.FAILED, reader.exitStatus("bin/connect-mirror-maker.sh mm2.properties"));
            assertTrue(reader.output("connect-mirror-maker.sh").contains("moldau mirror"));

            assertEquals(Exit.FAILED, reader.exitStatus("./moldau connect --port " + taken.getLocalPort()));
            assertTrue(reader.output("connect --port").contains("ADDRESS_IN_USE"));
        }
    }
}
