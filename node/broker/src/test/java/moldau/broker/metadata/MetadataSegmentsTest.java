package moldau.broker.metadata;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Comparator;
import java.util.List;
import moldau.base.Disk;
import moldau.base.Path;
import moldau.base.sim.SimDisk;
import moldau.base.sim.SimHost;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.log.Logs;
import moldau.replication.raft.ReplicaKey;
import moldau.replication.raft.Voter;
import moldau.replication.raft.VoterSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The metadata log of the only controller has many segments, and some of them are lost or removed.
class MetadataSegmentsTest {
    private static final long SECOND = 1_000_000_000L;

    private final Universe universe = new Universe(1, Weather.CALM);
    private final SimHost host = universe.host("n");
    private final SimDisk disk = host.disk(MetadataNode.DIR);
    private MetadataLogSettings.Snapshots rules = MetadataLogSettings.Snapshots.DEFAULT;
    private MetadataNode node;

    @ParameterizedTest
    @CsvSource({"0, false", "2, false", "0, true", "2, true"})
    void aSnapshotMakesUpForASegmentBeforeIt(int index, boolean isOnlyCutShort) {
        List<String> topics = liveWithASnapshot();
        Path segment = segments().get(index);
        try (Disk.File file = disk.open(segment, Disk.Mode.WRITE)) {
            file.truncate(file.size() - 10);
        }
        if (isOnlyCutShort) new Logs(disk).markClean(1);
        else disk.delete(segment);

        for (int life = 0; life < 2; life++) {
            start();
            assertEquals(topics, node.state);
            assertTrue(node.log.isLeader());
            host.cutPower();
        }
    }

    @Test
    void aControllerDoesNotStartWithoutASegmentAfterItsSnapshot() {
        liveWithASnapshot();
        disk.delete(segments().get(segments().size() - 3));

        assertThrows(DirectoryRefused.class, this::start);
    }

    @Test
    void aClosedLogLosesNoMoreSegments() {
        rules = new MetadataLogSettings.Snapshots(1 << 20, 0, 0, -1);
        start();
        append(20);
        node.world.loops().controller().post(node.log::snapshotNow);
        append(20);
        List<Path> before = segments();

        node.world.loops().controller().post(() -> {
            node.log.snapshotNow();
            node.log.close(() -> {});
        });
        universe.run(SECOND);

        assertEquals(before, segments());
        assertNull(node.broken);
    }

    private List<String> liveWithASnapshot() {
        start();
        append(20);
        node.world.loops().controller().post(node.log::snapshotNow);
        append(20);
        node.world.loops().controller().post(() -> node.log.close(() -> {}));
        universe.run(SECOND);
        host.kill();
        return node.state;
    }

    private void start() {
        node = new MetadataNode(host.boot(), it -> {
            var own = new Voter(new ReplicaKey(1, it.directoryId()), MetadataNode.LISTENERS, (short) 0, (short) 1);
            return it.withOwn(own, false).withSnapshots(rules).withSegments(400, 1_000_000);
        }, VoterSet.EMPTY);
        universe.run(SECOND);
    }

    private void append(int topics) {
        for (int i = 0; i < topics; i++) {
            node.append("t" + node.state.size());
            universe.run(SECOND / 10);
        }
    }

    private List<Path> segments() {
        return disk.list(new Path("__cluster_metadata-0")).stream().filter(each -> each.name().endsWith(".log"))
                .sorted(Comparator.comparing(Path::name)).toList();
    }
}
