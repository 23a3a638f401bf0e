package moldau.trials.mirrors;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import moldau.base.settings.Secret;
import moldau.client.Refused;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.ConfigOp;
import moldau.trials.kit.FreePort;
import moldau.wire.ScramMechanism;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A mirror whose credentials are in a file on the brokers.
@Tag("long")
@Tag("services")
@Tag("moldau.broker.mirror")
class MirrorCredentialsTest {
    private static final String PASSWORD = "never-stored-secret";
    private static final String LOGIN = """
            bootstrap.servers=%s
            security.protocol=SASL_PLAINTEXT
            sasl.mechanism=SCRAM-SHA-512
            sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required \
            username="mirror" password="%s";
            """;

    @TempDir
    Path home;
    private final MirrorNodes nodes = new MirrorNodes();

    @AfterEach
    void stop() {
        nodes.close();
    }

    @Test
    void theFileServesOnlyItsOwnSourceAndItsPasswordIsStoredNowhere() throws Exception {
        String address = "127.0.0.1:" + FreePort.next();
        var source = new MirrorSide(nodes.start(home.resolve("source"), ",OUT://" + address, Map.of(
                "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,OUT:SASL_PLAINTEXT",
                "sasl.enabled.mechanisms", "SCRAM-SHA-512")).bootstrapServers());
        Path directory = Files.createDirectory(home.resolve("credentials"));
        var target = new MirrorSide(nodes.start(home.resolve("target"), "",
                Map.of("moldau.mirrors.credentials.dir", directory.toString())).bootstrapServers());
        try (ClusterAdmin admin = ClusterAdmin.open(Map.of("bootstrap.servers", source.address()))) {
            admin.users().set("mirror", ScramMechanism.SHA_512, ScramMechanism.ITERATIONS_MIN, new Secret(PASSWORD));
        }
        source.moldau("topic", "create", "orders", "-p", "1").orFail();
        source.write("orders", 5, "before");
        Path outside = Files.writeString(home.resolve("outside"), LOGIN.formatted(address, PASSWORD));
        Path file = Files.writeString(directory.resolve("source"), LOGIN.formatted(address, "expired"));

        assertTrue(create(source, target.address(), "source").contains("has no moldau.mirrors.credentials.dir"));
        for (String each : List.of("../outside", outside.toString(), "..")) {
            assertTrue(create(target, address, each).contains("a name without a directory"), each);
        }
        assertTrue(create(target, source.address(), "source").contains("created mirror"));
        target.awaitStatus("do not include " + source.address());
        try (ClusterAdmin admin = ClusterAdmin.open(Map.of("bootstrap.servers", target.address()))) {
            var change = List.of(new ConfigOp(
                    "moldau.mirror.old.client.ssl.endpoint.identification.algorithm", ConfigOp.SET, "none"));
            assertTrue(assertThrows(Refused.class, () -> admin.configs().alter(AdminConfigs.BROKER, "", change))
                    .getMessage().contains("belongs in that file"));
        }
        target.moldau("mirror", "alter", "old", "--from", address).orFail();
        Files.copy(outside, file, StandardCopyOption.REPLACE_EXISTING);

        target.awaitStatus("orders-0 copying 0 5 5 0");
        target.moldau("mirror", "promote", "old", "--still", "0s", "--leave-source-open").orFail();
        String metadata =
                Files.readString(home.resolve("target/__cluster_metadata-0/00000000000000000000.log"), ISO_8859_1);
        assertTrue(metadata.contains("client.credentials.file") && !metadata.contains(PASSWORD));
    }

    private static String create(MirrorSide at, String from, String file) {
        return at.moldau("mirror", "create", "old", "--from", from, "--credentials-file", file).text();
    }
}
