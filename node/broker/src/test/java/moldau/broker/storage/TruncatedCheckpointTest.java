package moldau.broker.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import moldau.base.Task;
import moldau.base.sim.Weather;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.broker.partition.TwoLoops;
import moldau.log.Logs;
import org.junit.jupiter.api.Test;

/// A log is truncated below the recovery point that the checkpoint file has.
final class TruncatedCheckpointTest {
    private static final long SECOND = 1_000_000_000L;

    private final TwoLoops broker = new TwoLoops(1, Weather.CALM);
    private final Shard shard = broker.shard(0);
    private final Partition partition = shard.partition(TwoLoops.TOPIC, 0);
    private final CheckpointNotes notes = broker.dirs.found().getFirst().noted();

    @Test
    void noFlushSettlesItBeforeTheFileIsRewritten() {
        for (int i = 0; i < 3; i++) broker.append(0);
        broker.universe.run(SECOND);
        inTurn(partition::sync);
        notes.note(Logs.Checkpoint.RECOVERY_POINT, 0, Map.of(partition.name(), 3L));
        notes.write(Logs.Checkpoint.RECOVERY_POINT);
        broker.host.lagDisks(SECOND / 10);
        for (int i = 0; i < 50; i++) shard.work(partition).run(notes, () -> {}, shard.loop(), _ -> {});

        inTurn(() -> broker.assigned[shard.loop().index()].truncateAsLeader(partition, 1));
        inTurn(partition::sync);

        assertEquals(1, partition.log().endOffset());
        assertTrue(notes.needsPurge(partition.name()));
        assertFalse(partition.log().isSettled());
        broker.universe.run(10 * SECOND);
        assertFalse(notes.needsPurge(partition.name()));
        assertTrue(partition.log().isSettled());
    }

    private void inTurn(Task task) {
        broker.on(shard.loop(), task);
        broker.universe.run(SECOND);
    }
}
