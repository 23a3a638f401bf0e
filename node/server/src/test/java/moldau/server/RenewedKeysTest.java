package moldau.server;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import moldau.base.tls.Authority;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.state.cluster.ConfigResource;
import moldau.wire.Errors;
import moldau.wire.message.IncrementalAlterConfigsRequest;
import moldau.wire.message.IncrementalAlterConfigsResponse;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The clients in a node's process follow its listener to new keys. The listener has no truststore, so they trust
/// what its keystore holds.
@Tag("long")
@Tag("services")
@Timeout(120)
class RenewedKeysTest {
    private static final String LOCATION = "ssl.keystore.location";

    @TempDir
    Path dir;

    @Test
    void anOpenClientReadsItsFileAgainAndANewOneGetsTheNewLocation() throws IOException, InterruptedException {
        Path first = Files.writeString(dir.resolve("first.pem"), keys());
        Path second = Files.writeString(dir.resolve("second.pem"), keys());
        try (Server server = Server.startDevelopment(Map.of("listeners", "SSL://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
                "inter.broker.listener.name", "SSL", "log.dirs", dir.resolve("data").toString(),
                "moldau.http.listeners", "", "moldau.durability", "replicated", "ssl.keystore.type", "PEM",
                "listener.security.protocol.map", "SSL:SSL,CONTROLLER:PLAINTEXT", LOCATION, first.toString()));
                ClusterAdmin operator = ClusterAdmin.open(server.clientSettings());
                ClusterAdmin idle = ClusterAdmin.open(server.clientSettings())) {
            var change = new IncrementalAlterConfigsRequest.Resource(ConfigResource.BROKER, "1", List.of(
                    new IncrementalAlterConfigsRequest.Config("listener.name.ssl." + LOCATION, (byte) 0,
                            second.toString())));
            assertEquals(Errors.NONE, operator.links().askAny(
                    IncrementalAlterConfigsRequest.DEFAULT.withResources(List.of(change)),
                    IncrementalAlterConfigsResponse.class).responses().getFirst().errorCode());
            while (!shows(server, second)) Thread.sleep(200);
            Files.writeString(first, Files.readString(second));
            assertAll(idle.nodes()::describe,
                    () -> assertEquals(second.toString(), server.clientSettings().get(LOCATION)));
        }
    }

    private static String keys() {
        return new Authority("CN=ca").issue(Authority.Spec.of("CN=node", "127.0.0.1", "localhost")).bothPem();
    }

    private static boolean shows(Server server, Path certificate) {
        var settings = new HashMap<>(server.clientSettings());
        settings.put("ssl.truststore.location", certificate.toString());
        try (ClusterAdmin admin = ClusterAdmin.open(settings)) {
            admin.nodes().describe();
            return true;
        } catch (Refused | Unreachable _) {
            return false;
        }
    }
}
