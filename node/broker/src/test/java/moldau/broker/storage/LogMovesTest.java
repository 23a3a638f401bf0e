package moldau.broker.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import moldau.base.Path;
import moldau.base.sim.SimDisk;
import moldau.broker.partition.LeaderCheck;
import moldau.log.Log;
import moldau.log.LogName;
import moldau.log.LogSettings;
import moldau.state.cluster.Directories;
import moldau.wire.Errors;
import org.junit.jupiter.api.Test;

/// A replica moves between two directories while records are written.
class LogMovesTest extends MovingReplica {
    @Test
    void aReplicaMovesWhileItIsWrittenTo() {
        Life life = firstLife();
        universe.run(10 * BETWEEN_NANOS);

        life.on(() -> life.moves.begin(life.partition(), life.dirs.find(B)));
        life.awaitAt(B);
        assertTrue(life.appended < RECORDS, "nothing was written meanwhile");
        universe.run(RECORDS * BETWEEN_NANOS);

        assertEquals(id(B), told);
        assertEquals(List.of("/b LIVE"), places());
        assertEquals(expected(RECORDS), values(life.partition()));
        assertEquals(0, life.partition().log().epochAt(0));
    }

    /// What is read elsewhere is never level with a log that grows meanwhile.
    @Test
    void aReplicaMovesWhileItIsWrittenToWithoutAPause() {
        betweenNanos = BETWEEN_NANOS / 16;
        records = 100 * RECORDS;
        Life life = firstLife();
        universe.run(10 * betweenNanos);

        life.on(() -> life.moves.begin(life.partition(), life.dirs.find(B)));
        life.awaitAt(B);

        assertTrue(life.appended < records, "nothing was written meanwhile");
        universe.run(records * betweenNanos);
        assertEquals(expected(records), values(life.partition()));
    }

    /// The whole log has so few bytes that they alone would let one turn copy it.
    @Test
    void aReplicaWithManySmallSegmentsMovesInShortTurns() {
        records = 20 * RECORDS;
        Life life = firstLife();
        assertTrue(universe.runUntil(() -> synced == records, PATIENCE_NANOS));
        assertTrue(life.partition().log().segmentCount() > 80);
        universe.turnBudget().enforce(500, 256 << 10);

        life.on(() -> life.moves.begin(life.partition(), life.dirs.find(B)));
        life.awaitAt(B);

        assertEquals(expected(records), values(life.partition()));
    }

    @Test
    void aMoveThatIsCalledOffLeavesNothingBehind() {
        Life life = firstLife();
        universe.run(10 * BETWEEN_NANOS);
        life.on(() -> life.moves.begin(life.partition(), life.dirs.find(B)));
        assertTrue(universe.runUntil(() -> life.partition().copy() != null, PATIENCE_NANOS));

        life.on(() -> life.moves.begin(life.partition(), life.dirs.find(A)));
        universe.run(RECORDS * BETWEEN_NANOS);

        assertNull(life.partition().move());
        assertEquals(List.of("/a LIVE"), places());
        assertEquals(id(A), told);
        assertEquals(expected(RECORDS), values(life.partition()));
    }

    @Test
    void whatIsCutOffTheLogIsCutOffTheCopy() {
        Life life = firstLife();
        universe.run(20 * BETWEEN_NANOS);
        life.on(() -> life.moves.begin(life.partition(), life.dirs.find(B)));
        assertTrue(universe.runUntil(
                () -> life.partition().copy() != null && life.partition().copy().endOffset() >= 15, PATIENCE_NANOS));
        life.appended = RECORDS;

        life.on(() -> {
            life.partition().truncateTo(5);
            life.partition().sync();
        });
        life.awaitAt(B);

        assertEquals(expected(5), values(life.partition()));
    }

    @Test
    void aMoveToAFullDirectoryWaitsForRoom() {
        Life life = firstLife();
        universe.run(10 * BETWEEN_NANOS);
        SimDisk full = host.disk(B);
        full.ills().sizeBytes(full.totalBytes() - full.usableBytes() + 300);
        life.on(() -> life.moves.begin(life.partition(), life.dirs.find(B)));
        universe.run(2_000_000_000L);
        assertEquals(A, life.partition().directory());
        assertEquals(expected(RECORDS), values(life.partition()));

        full.ills().emptied();
        life.awaitAt(B);

        assertEquals(expected(RECORDS), values(life.partition()));
    }

    @Test
    void aLogThatCannotBeReadToBeMovedLeavesNothingLent() {
        Life life = firstLife();
        universe.run(10 * BETWEEN_NANOS);
        life.on(() -> life.moves.begin(life.partition(), life.dirs.find(B)));
        assertTrue(universe.runUntil(() -> life.partition().move() != null
                && LogMove.of(life.partition()).phase == LogMove.Phase.TWIN, PATIENCE_NANOS));
        failing.add(A);
        life.appended = RECORDS - 1;
        for (Path each : host.disk(A).list(LogName.live(NAME))) {
            host.disk(A).ills().unreadable(each, 0, Long.MAX_VALUE);
        }

        assertTrue(universe.runUntil(() -> life.partition().isGone(), PATIENCE_NANOS));
        universe.run(1_000_000_000L);

        assertEquals(0, host.disk(A).slicesLent());
        assertEquals(0, host.disk(B).slicesLent());
    }

    @Test
    void aLogThatMayLieInADirectoryThatIsOfflineIsUnreadableUntilItIsFound() {
        firstLife();
        universe.run(20 * BETWEEN_NANOS);
        host.kill();
        gone.add(A);
        var life = new Life(1);
        assertTrue(universe.runUntil(() -> life.shard.isUnreadable(TOPIC, 0), PATIENCE_NANOS));
        assertNull(life.partition());
        var topic = life.shard.image().topic(NAME.topic());
        assertEquals(Errors.KAFKA_STORAGE_ERROR, LeaderCheck.absent(life.shard, topic, 0));

        host.kill();
        gone.remove(A);
        var next = new Life(2);
        next.awaitOpen();
        assertFalse(next.shard.isUnreadable(TOPIC, 0));
    }

    /// Drawn shapes, seed 0x112a8f8: one was made while the other's disk was away, and the controller had not
    /// heard of either.
    @Test
    void ofALogThatWasFoundTwiceOneIsSetAsideWhenTheMetadataSaysWhichItMeans() {
        firstLife();
        universe.run(20 * BETWEEN_NANOS);
        host.kill();
        host.disk(B).createDirectory(Path.ROOT);
        Log.create(host.disk(B), NAME, TOPIC, LogSettings.DEFAULT, 1_000);
        told = Directories.UNASSIGNED;
        var life = new Life(1);
        life.awaitOpen();
        assertEquals(List.of("/a LIVE", "/b LIVE"), places());

        life.tell(id(A));
        universe.run(BETWEEN_NANOS);

        assertEquals(List.of("/a LIVE"), places());
    }
}
