package moldau.broker.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import moldau.base.Disk;
import moldau.base.Task;
import moldau.base.sim.Weather;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.broker.partition.TwoLoops;
import moldau.log.Log;
import moldau.log.Origin;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Head;
import org.junit.jupiter.api.Test;

/// Whatever is done to a log of hundreds of segments, or to a large segment, no turn of its event loop is long.
final class LargeLogTurnsTest {
    private static final int SEGMENTS = 300;
    private static final long PRODUCER = 7;
    private static final long SECOND = 1_000_000_000L;

    private final TwoLoops broker = new TwoLoops(1, Weather.CALM);
    private final Shard shard = broker.shard(0);
    private final AssignedPartitions assigned = broker.assigned[shard.loop().index()];
    private final Partition partition = shard.partition(TwoLoops.TOPIC, 0);
    private final Log log = partition.log();

    /// Each batch has one record, whose sequence is its offset. Only the last one has a later timestamp.
    private void fill(int batches, int bytes, boolean rolls) {
        broker.universe.turnBudget().enforce(500, 256 << 10);
        inTurn(() -> broker.universe.turnBudget().exempt(() -> {
            for (int i = 0; i < batches; i++) {
                var builder = new BatchBuilder();
                builder.append(i < batches - 1 ? 1_000 : 2_000, new byte[1], new byte[bytes]);
                partition.append(builder.build(Head.DEFAULT.withProducer(PRODUCER, (short) 0, i)), Origin.CLIENT);
                shard.writeGathered();
                if (rolls) log.roll(shard.wallMs());
            }
        }));
        assertEquals(batches, log.highWatermark());
    }

    private void inTurn(Task task) {
        broker.on(shard.loop(), task);
        broker.universe.run(10 * SECOND);
    }

    private int lastSequence() {
        assertTrue(log.knowsProducers());
        int[] last = {-1};
        log.producers().forEach(each -> last[0] = each.lastSequence());
        return last[0];
    }

    @Test
    void allSegmentsExpire() {
        fill(SEGMENTS, 1, true);

        inTurn(() -> assigned.retention().add(partition));

        assertEquals(SEGMENTS, log.startOffset());
    }

    @Test
    void aSegmentWithManyProducersExpires() {
        fill(1, 1, false);
        inTurn(() -> broker.universe.turnBudget().exempt(() -> {
            var builder = new BatchBuilder();
            for (int id = 100; id < 10_100; id++) {
                builder.begin().append(1_000, null, new byte[1]);
                partition.append(builder.build(Head.DEFAULT.withProducer(id, (short) 0, 0)), Origin.CLIENT);
                shard.writeGathered();
            }
        }));

        inTurn(() -> assigned.retention().add(partition));
        inTurn(partition.syncing()::now);

        assertEquals(10_001, log.startOffset());
        assertTrue(broker.disk.exists(log.directory().child("00000000000000010001.snapshot")));
    }

    @Test
    void aFetchMeetsAZeroedIndex() {
        fill(2_000, 6_000, false);
        inTurn(() -> log.roll(shard.wallMs()));
        try (Disk.File index = broker.disk.open(log.directory().child("0".repeat(20) + ".index"), Disk.Mode.WRITE)) {
            index.write(0, ByteBuffer.allocate((int) index.size()));
        }

        inTurn(() -> assertTrue(shard.coldReads().load(partition, 1_900, 1) > 0));

        var offset = ByteBuffer.allocate(Long.BYTES);
        inTurn(() -> {
            Disk.Slice batch = partition.read(1_900, 1, true, 2_000);
            batch.file().read(batch.position(), offset);
            batch.release();
        });
        assertEquals(1_900, offset.getLong(0));
    }

    @Test
    void oneRecordOfALargeSegmentIsTruncated() {
        fill(1_000, 6_000, false);

        inTurn(() -> assigned.truncateAsLeader(partition, 999));

        assertEquals(999, log.endOffset());
        assertEquals(998, lastSequence());
        assertEquals(1_000, log.newestTimestamp());
        assertTrue(partition.isLeader());
    }

    @Test
    void mostSegmentsAreTruncated() {
        fill(SEGMENTS, 1, true);

        inTurn(() -> assigned.truncateAsLeader(partition, 5));

        assertEquals(5, log.endOffset());
        assertEquals(4, lastSequence());
    }

    @Test
    void aLogOfWhichHalfWasDeletedBeginsAgainFurtherOn() {
        fill(SEGMENTS, 1, true);
        inTurn(() -> partition.raiseStart(SEGMENTS / 2));

        inTurn(() -> assigned.truncateAsLeader(partition, 1_000));

        assertEquals(1_000, log.startOffset());
        assertEquals(1, log.segmentCount());
    }

    @Test
    void aTruncationThatAnElectionOvertakesLeavesAPrefixThatKnowsItsProducers() {
        fill(SEGMENTS, 1, true);

        inTurn(() -> {
            assigned.truncateAsLeader(partition, 5);
            assigned.reconsider(partition);
        });

        assertTrue(log.endOffset() > 5 && log.endOffset() < SEGMENTS, "it ends at " + log.endOffset());
        assertEquals(log.endOffset() - 1, lastSequence());
        assertEquals(log.endOffset(), log.lastStableOffset());
        assertTrue(log.isSettled());
    }
}
