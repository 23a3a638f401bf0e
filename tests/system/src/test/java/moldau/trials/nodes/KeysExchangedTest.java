package moldau.trials.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import moldau.base.tls.Authority;
import moldau.base.tls.Authority.Spec;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.Refused;
import moldau.trials.kit.Await;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.TestNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A node takes another certificate into use while it runs, and who is connected notices nothing.
@Timeout(value = 120, unit = TimeUnit.SECONDS)
@Tag("long")
class KeysExchangedTest {
    private static final Spec NODE = Spec.of("CN=node", "127.0.0.1");

    private final Authority before = new Authority("CN=Before");
    private final Authority after = new Authority("CN=After");

    @TempDir
    Path home;

    @Test
    void newConnectionsSeeTheNewCertificateAndOldOnesGoOn() throws Exception {
        Path key = home.resolve("node.pem");
        Files.writeString(key, before.issue(NODE).bothPem());
        try (TestNode node = start(key);
                Producer producer = Producer.open(client(node, before))) {
            assertEquals(0, producer.send(Event.of("kept", null, "a".getBytes(UTF_8))).get().offset());
            assertThrows(Refused.class, () -> ask(node, after));

            Files.writeString(key, "this is no key");
            Files.writeString(key, after.issue(NODE).bothPem());
            while (!isIn(node, after)) Await.pause();

            assertThrows(Refused.class, () -> ask(node, before));
            assertEquals(1, producer.send(Event.of("kept", null, "b".getBytes(UTF_8))).get().offset());
        }
    }

    private static boolean isIn(TestNode node, Authority trusted) {
        try {
            ask(node, trusted);
            return true;
        } catch (Refused notYet) {
            return false;
        }
    }

    private static void ask(TestNode node, Authority trusted) {
        try (ClusterAdmin admin = ClusterAdmin.open(client(node, trusted))) {
            admin.topics().list();
        }
    }

    private static Map<String, String> client(TestNode node, Authority trusted) {
        return Map.of("bootstrap.servers", node.bootstrap("OUT"), "security.protocol", "SSL",
                "ssl.truststore.type", "PEM", "ssl.truststore.certificates", trusted.pem());
    }

    private TestNode start(Path key) throws IOException {
        int controllers = FreePort.next();
        var settings = new HashMap<>(Map.of(
                "node.id", "1", "process.roles", "broker,controller",
                "listeners", "IN://127.0.0.1:0,OUT://127.0.0.1:0,CONTROLLER://127.0.0.1:" + controllers,
                "listener.security.protocol.map", "IN:PLAINTEXT,OUT:SSL,CONTROLLER:PLAINTEXT",
                "inter.broker.listener.name", "IN", "controller.listener.names", "CONTROLLER",
                "controller.quorum.voters", "1@127.0.0.1:" + controllers,
                "log.dirs", home.resolve("data").toString()));
        settings.putAll(Map.of("ssl.keystore.type", "PEM", "ssl.keystore.location", key.toString()));
        return TestNode.of(settings);
    }
}
