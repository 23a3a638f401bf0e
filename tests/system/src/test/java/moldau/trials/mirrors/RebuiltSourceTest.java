package moldau.trials.mirrors;

import static moldau.trials.mirrors.MirrorNodes.AUTHORIZER;
import static moldau.trials.mirrors.MirrorSide.acl;
import static moldau.trials.mirrors.MirrorSide.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.status.MirrorStatus;
import moldau.trials.kit.FreePort;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The source of a mirror is lost, and an empty cluster is installed at its address.
@Tag("long")
@Tag("services")
@Tag("moldau.broker.mirror")
class RebuiltSourceTest {
    @TempDir
    Path home;
    private final int port = FreePort.next();

    /// Mirrors a source with a topic and an ACL, and then stops that source.
    ///
    /// @return its cluster id
    private String mirrorAndLose(MirrorSide target) throws Exception {
        try (var lost = new MirrorNodes()) {
            MirrorSide source = startSource(lost, "lost", "");
            source.moldau("topic", "create", "orders", "-p", "1").orFail();
            source.write("orders", 2, "copied");
            source.grant(acl(2, "orders", 3, "billing", 3));
            target.moldau("mirror", "create", "dr", "--from", source.address()).orFail();
            target.awaitStatus("orders-0 copying 0 2 2");
            await(() -> "the ACL", () -> target.moldau("acl", "ls").text().contains("billing"));
            return clusterId(source);
        }
    }

    /// @param clusterId empty for a random one
    private MirrorSide startSource(MirrorNodes nodes, String directory, String clusterId) {
        var settings = new HashMap<>(AUTHORIZER);
        settings.put("listeners", "PLAINTEXT://127.0.0.1:" + port + ",CONTROLLER://127.0.0.1:" + FreePort.next());
        return new MirrorSide(nodes.start(home.resolve(directory), settings, clusterId).bootstrapServers());
    }

    private static String clusterId(MirrorSide side) throws Exception {
        try (var admin = side.admin()) {
            return admin.describeCluster().clusterId().get();
        }
    }

    @Test
    void aMirrorChangesNothingUntilTheNewClusterIsAcceptedAndThenRevokesNothing() throws Exception {
        try (var nodes = new MirrorNodes()) {
            var target = new MirrorSide(nodes.start(home.resolve("target"), "", AUTHORIZER).bootstrapServers());
            String lostId = mirrorAndLose(target);
            MirrorSide rebuilt = startSource(nodes, "rebuilt", "");
            String newId = clusterId(rebuilt);
            rebuilt.moldau("topic", "create", "news", "-p", "1").orFail();
            rebuilt.grant(acl(2, "news", 3, "press", 3));

            String said = "cluster " + newId + " answers in place of the source, cluster " + lostId;
            target.awaitStatus("problem: " + said);
            target.awaitStatus("orders-0 stopped");
            MirrorSide.Printed verified = target.moldau("mirror", "verify", "dr");
            assertEquals(1, verified.exit(), verified.text());
            assertTrue(verified.text().contains("moldau mirror alter dr --accept-source " + newId), verified.text());
            assertFalse(target.moldau("topic", "ls").text().contains("news"));

            target.moldau("mirror", "alter", "dr", "--accept-source", newId).orFail();

            target.awaitStatus("news-0 copying");
            target.awaitStatus("the removal of ACLs that only this cluster has");
            String acls = target.moldau("acl", "ls").text();
            assertTrue(acls.contains("press") && acls.contains("billing"), acls);
            assertEquals(2, target.records("orders").size());
            target.moldau("mirror", "delete", "dr", "--with-topics", "--yes").orFail();
            try (ClusterAdmin admin = ClusterAdmin.open(Map.of("bootstrap.servers", target.address()))) {
                assertEquals(Map.of(), MirrorStatus.settings(admin));
            }
        }
    }

    @Test
    void aSourceThatIsRebuiltWithItsOldIdRevokesNothing() throws Exception {
        try (var nodes = new MirrorNodes()) {
            var target = new MirrorSide(nodes.start(home.resolve("target"), "", AUTHORIZER).bootstrapServers());
            String lostId = mirrorAndLose(target);

            assertEquals(lostId, clusterId(startSource(nodes, "rebuilt", lostId)));

            target.awaitStatus("the removal of ACLs that only this cluster has");
            assertTrue(target.moldau("acl", "ls").text().contains("billing"));
        }
    }
}
