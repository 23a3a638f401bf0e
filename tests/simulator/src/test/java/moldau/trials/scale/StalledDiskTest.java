package moldau.trials.scale;

import static moldau.trials.scale.TwoDiskCluster.A;
import static moldau.trials.scale.TwoDiskCluster.B;
import static moldau.trials.scale.TwoDiskCluster.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import moldau.base.Path;
import moldau.base.sim.SimDisk;
import moldau.log.LogName;
import moldau.log.Logs;
import moldau.log.TopicPartition;
import moldau.state.cluster.TopicImage;
import moldau.wire.batch.Head;
import moldau.wire.message.AlterReplicaLogDirsRequest;
import moldau.wire.message.DeleteTopicsRequest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// One stalled disk holds up only its own partitions. The simulated disk fails the run if a job from another queue
/// would wait for it, or if a lock of the event loops is held across any of its operations.
class StalledDiskTest {
    private static final int PARTITIONS = 16;
    private static final int SEGMENTS = 3;

    private final TwoDiskCluster cluster = new TwoDiskCluster(1, 4);
    private final SimDisk stalled = cluster.disk(1, A);
    private final SimDisk healthy = cluster.disk(1, B);
    private TopicImage synced;
    private TopicImage plain;
    private TopicImage compacted;

    @BeforeEach
    void stall() {
        cluster.settings.put("log.cleaner.backoff.ms", "1000");
        cluster.start();
        synced = cluster.create("synced", PARTITIONS, "moldau.durability=fsync");
        plain = cluster.create("plain", PARTITIONS, "moldau.durability=replicated");
        cluster.produce(1, synced, cluster.ledBy(1, synced));
        cluster.produce(1, plain, cluster.ledBy(1, plain));
        // These logs become due for compaction during the stall.
        compacted = cluster.create("compacted", PARTITIONS, "cleanup.policy=compact", "segment.ms=100",
                "min.compaction.lag.ms=4000", "min.cleanable.dirty.ratio=0.01");
        writeSegments(cluster.ledBy(1, compacted));
        assertFalse(cluster.storedIn(stalled, plain).isEmpty() || cluster.storedIn(healthy, plain).isEmpty());
        cluster.universe.heldLocks().checkAll();
        stalled.ills().stalled(true);
        cluster.universe.run(6 * SECOND);
    }

    private void writeSegments(List<Integer> partitions) {
        for (int i = 0; i < SEGMENTS; i++) {
            cluster.produce(1, compacted, partitions);
            cluster.universe.run(SECOND / 2);
        }
    }

    private boolean isCompactedUpTo(SimDisk disk, long offset) {
        var ends = new Logs(disk).read(Logs.Checkpoint.CLEANER);
        return cluster.storedIn(disk, compacted).stream()
                .allMatch(each -> ends.getOrDefault(new TopicPartition("compacted", each), 0L) >= offset);
    }

    @Test
    void theOnlyCleanerGoesOnWithTheOtherDisk() {
        writeSegments(cluster.storedIn(healthy, compacted));
        cluster.universe.run(70 * SECOND);

        assertTrue(isCompactedUpTo(healthy, 2 * SEGMENTS - 1));
        assertFalse(isCompactedUpTo(stalled, 1));
        stalled.ills().heal();
        cluster.universe.run(70 * SECOND);
        assertTrue(isCompactedUpTo(stalled, SEGMENTS - 1));
    }

    @Test
    void corruptionOnTheOtherDiskIsFoundAndRepaired() {
        var pair = new TwoDiskCluster(2, 1);
        pair.settings.put("moldau.scrub.interval.ms", "2000");
        pair.start();
        TopicImage topic = pair.create("t", 4, "moldau.durability=fsync");
        for (int id : pair.brokers) pair.produce(id, topic, pair.ledBy(id, topic));
        pair.disk(1, A).ills().stalled(true);
        pair.universe.run(6 * SECOND);
        SimDisk other = pair.disk(1, B);
        Path segment = other.list(LogName.live(new TopicPartition("t", pair.storedIn(other, topic).getFirst())))
                .stream().filter(each -> each.name().endsWith(".log")).findFirst().orElseThrow();
        ByteBuffer intact = firstBatch(other, segment);

        other.flipBit(segment, intact.remaining() - 2, 0);
        assertNotEquals(intact, firstBatch(other, segment));
        pair.universe.run(10 * SECOND);

        assertEquals(intact, firstBatch(other, segment));
    }

    private static ByteBuffer firstBatch(SimDisk disk, Path segment) {
        var bytes = ByteBuffer.allocate(1024);
        disk.readPlatter(segment, 0, bytes);
        return bytes.flip();
    }

    @Test
    void onlyWritesThatNeedAnFsyncOfThatDiskWait() {
        cluster.produce(1, plain, cluster.ledBy(1, plain));
        cluster.produce(1, synced, cluster.storedIn(healthy, synced));
        var waiting = cluster.send(1, synced, cluster.storedIn(stalled, synced), null, Head.DEFAULT);
        cluster.universe.run(SECOND);

        assertFalse(waiting.isDone());
        stalled.ills().heal();
        TwoDiskCluster.assertWritten(cluster.await(waiting));
    }

    /// Otherwise the end offset would lack an acknowledged record, which it never does in Apache Kafka.
    @Test
    void theOnlyReplicaAcknowledgesAWriteWithAcksOneWhenItIsFlushed() {
        List<Integer> onStalled = cluster.storedIn(stalled, synced);
        TwoDiskCluster.assertWritten(
                cluster.await(cluster.send(1, plain, cluster.storedIn(stalled, plain), null, Head.DEFAULT, 1)));
        var waiting = cluster.send(1, synced, onStalled, null, Head.DEFAULT, 1);
        cluster.universe.run(SECOND);

        assertFalse(waiting.isDone());
        stalled.ills().heal();
        TwoDiskCluster.assertWritten(cluster.await(waiting));
        assertEquals(Collections.nCopies(onStalled.size(), 2L),
                cluster.await(cluster.deleteRecords(1, synced, onStalled)));
    }

    @Test
    void recordsOnTheOtherDiskCanBeDeleted() {
        List<Integer> onStalled = cluster.storedIn(stalled, plain);
        List<Integer> onHealthy = cluster.storedIn(healthy, plain);

        var waiting = cluster.deleteRecords(1, plain, onStalled);
        cluster.universe.run(SECOND);
        List<Long> starts = cluster.await(cluster.deleteRecords(1, plain, onHealthy));

        assertEquals(Collections.nCopies(onHealthy.size(), 1L), starts);
        assertFalse(waiting.isDone());
        stalled.ills().heal();
        assertEquals(Collections.nCopies(onStalled.size(), 1L), cluster.await(waiting));
    }

    @Test
    void theCheckpointsOfTheOtherDiskAreWritten() {
        int partition = cluster.storedIn(healthy, plain).getFirst();

        cluster.produce(1, plain, List.of(partition));
        cluster.universe.run(10 * SECOND);

        var written = new Logs(healthy).read(Logs.Checkpoint.HIGH_WATERMARK);
        assertEquals(2, written.get(new TopicPartition("plain", partition)));
    }

    @Test
    void topicsAreDeletedAndCreated() {
        cluster.await(cluster.ask(1, DeleteTopicsRequest.DEFAULT.withTimeoutMs(10_000)
                .withTopics(List.of(DeleteTopicsRequest.Topic.DEFAULT.withName("plain")))));

        TopicImage again = cluster.create("plain", PARTITIONS, "moldau.durability=fsync");
        cluster.universe.run(2 * SECOND);

        assertFalse(cluster.storedIn(healthy, again).isEmpty());
        cluster.produce(1, again, cluster.storedIn(healthy, again));
        stalled.ills().heal();
        cluster.universe.run(SECOND);
        cluster.produce(1, again, cluster.ledBy(1, again));
    }

    @Test
    void aReplicaThatIsMovingToThatDiskTakesWrites() {
        List<Integer> moving = cluster.storedIn(healthy, synced);
        cluster.await(cluster.ask(1, new AlterReplicaLogDirsRequest(List.of(new AlterReplicaLogDirsRequest.Dir(
                A.path(), List.of(new AlterReplicaLogDirsRequest.Topic("synced", moving)))))));
        cluster.universe.run(SECOND);

        cluster.produce(1, synced, moving);

        stalled.ills().heal();
        cluster.universe.run(10 * SECOND);
        assertTrue(cluster.storedIn(healthy, synced).isEmpty());
    }
}
