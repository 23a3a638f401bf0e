package moldau.broker.metadata;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import moldau.base.LogDir;
import moldau.base.Path;
import moldau.base.sim.SimHost;
import moldau.base.sim.SimWorld;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.broker.Node;
import moldau.broker.config.NodeSettings;
import moldau.log.Logs;
import moldau.log.SmallFile;
import moldau.replication.raft.VoterSet;
import moldau.state.Transaction;
import moldau.wire.record.ConfigRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A whole node meets the marks that a later release has left.
class EssentialMarksTest {
    private static final LogDir DIR = new LogDir("/data");
    private static final LogDir SECOND = new LogDir("/second");
    private static final String MARK = "9.1.0 Set moldau.holds=false on all topics.";
    private static final String TOLD =
            "'holds' needs Moldau 9.1.0 or later. Remedy: Set moldau.holds=false on all topics.";

    private final Universe universe = new Universe(1, Weather.CALM);
    private final SimHost host = universe.host("localhost");

    @ParameterizedTest
    @ValueSource(strings = {"broker,controller", "controller"})
    void aClustersMarkKeepsTheNodeOutUntilItIsRemoved(String roles) {
        assertServes(start("broker,controller"));
        laterReleaseWrites(MARK);

        Node refusing = start(roles);

        String message = assertInstanceOf(NewerMetadata.class, refusing.broken().getNow(null)).getMessage();
        assertTrue(message.contains(TOLD), message);
        assertEquals(0, refusing.appliedEnd(), "it has acted on the metadata");
        stop(refusing);
        laterReleaseWrites(null);
        assertServes(start(roles));
    }

    @Test
    void aMarkInAnyLogDirectoryIsRefusedBeforeAFileChanges() {
        assertServes(start("broker,controller"));
        SmallFile.replace(host.disk(SECOND), EssentialMarks.FILE, "\uFEFFholds=" + MARK + "\r\n\r\nodd\u001b\r\n");
        List<List<Path>> before = files();

        String message = assertThrows(NewerMetadata.class, () -> start("broker,controller")).getMessage();

        assertTrue(message.startsWith("/second/moldau-essential"), message);
        assertTrue(message.contains(TOLD + "\n  'odd\\u{1b}' needs a newer release."), message);
        assertEquals(before, files());
        host.kill();
        SmallFile.replace(host.disk(SECOND), EssentialMarks.FILE, "\n");
        assertServes(start("broker,controller"));
    }

    private List<List<Path>> files() {
        return List.of(host.disk(DIR).list(Path.ROOT), host.disk(SECOND).list(Path.ROOT));
    }

    private Node start(String roles) {
        String forClients = roles.contains("broker") ? "PLAINTEXT://localhost:9092," : "";
        NodeSettings settings = ((NodeSettings.Read.Good) NodeSettings.read(Map.of(
                "node.id", "1", "process.roles", roles, "listeners", forClients + "CONTROLLER://localhost:9093",
                "controller.listener.names", "CONTROLLER", "controller.quorum.bootstrap.servers", "localhost:9093",
                "log.dirs", DIR.path() + "," + SECOND.path()))).node();
        Node node = Node.launch(host.boot(1), settings, "");
        settle();
        return node;
    }

    private void assertServes(Node node) {
        assertEquals(Future.State.SUCCESS, node.ready().state());
        assertFalse(node.broken().isDone());
        stop(node);
    }

    private void stop(Node node) {
        boolean[] isStopped = {false};
        node.retire(() -> isStopped[0] = true);
        settle();
        assertTrue(isStopped[0]);
        node.letGo();
        host.kill();
    }

    /// @param value null removes the mark
    private void laterReleaseWrites(String value) {
        SimWorld world = host.boot(1);
        Directories.Ready at = new Directories(world, List.of(DIR, SECOND), DIR).open(1).metadata();
        MetadataLog log = MetadataLog.open(world, at.disk(), new Logs(at.disk()).takeInventory(),
                MetadataLogSettings.of(1, at.id(), VoterSet.EMPTY));
        world.loops().controller().post(log::start);
        settle();
        var mark = new ConfigRecord(EssentialMarks.RESOURCE.type(), EssentialMarks.RESOURCE.name(), "holds", value);
        world.loops().controller().post(() -> log.append(List.of(mark), Transaction.NONE));
        settle();
        host.kill();
    }

    private void settle() {
        universe.run(15_000_000_000L);
    }
}
