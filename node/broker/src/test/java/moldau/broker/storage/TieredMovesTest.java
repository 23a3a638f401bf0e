package moldau.broker.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.BiFunction;
import moldau.base.Path;
import moldau.base.sim.SimDisk;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.log.AbortedTransaction;
import moldau.log.Log;
import moldau.log.Origin;
import moldau.log.Tiering;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.EndMarker;
import moldau.wire.batch.Head;
import org.junit.jupiter.api.Test;

/// A replica moves whose disk has the marker of an aborted transaction, and only the tier its beginning.
class TieredMovesTest extends MovingReplica {
    private static final long PRODUCER = 5;
    /// Of the transaction, a segment each.
    private static final int BATCHES = 5;
    private static final List<AbortedTransaction> ABORTED =
            List.of(new AbortedTransaction(PRODUCER, 0, BATCHES, BATCHES + 1));

    private Life moving() {
        tiering = new Tiering(true, true, false, -1, 0, 0, -1);
        records = 0;
        Life life = firstLife();
        for (int i = 0; i < BATCHES; i++) {
            var builder = new BatchBuilder();
            builder.append(1_000, null, new byte[400]);
            append(life, builder.build(Head.DEFAULT.withProducer(PRODUCER, (short) 0, i).withTransactional(true)));
        }
        append(life, new EndMarker(false, 0).batch(PRODUCER, (short) 0, 1_000));
        life.on(() -> {
            free(life, 2);
            life.partition().sync();
        });
        universe.run(1_000_000_000L);
        assertEquals(2, life.partition().log().startOffset());
        life.on(() -> life.moves.begin(life.partition(), life.dirs.find(B)));
        return life;
    }

    private void append(Life life, ByteBuffer batch) {
        life.on(() -> life.partition().append(batch, Origin.COORDINATOR));
        universe.run(100_000_000L);
    }

    /// The tier has all below `offset`, which leaves the disk.
    private static void free(Life life, long offset) {
        Log log = life.partition().log();
        log.tier().copiedEnd(offset);
        log.removeOld(life.shard.wallMs());
    }

    /// Nothing counts on those while the log is still there.
    private void loseSnapshotsOfTheCopy() {
        if (!places().equals(List.of("/a LIVE", "/b FUTURE"))) return;
        SimDisk disk = host.disk(B);
        for (Path folder : disk.list(Path.ROOT)) {
            if (!disk.isDirectory(folder)) continue;
            for (Path each : disk.list(folder)) if (each.name().endsWith(".snapshot")) disk.delete(each);
        }
    }

    /// @param blow falls after each event of the move in turn, and tells the life that goes on
    private static void everywhere(BiFunction<TieredMovesTest, Life, Life> blow) {
        for (int seed = 0; seed < 2; seed++) {
            boolean isDone = false;
            for (int events = 0; !isDone; events++) {
                var run = new TieredMovesTest();
                run.universe = new Universe(seed, Weather.CALM);
                run.host = run.universe.host("broker");
                Life first = run.moving();
                for (int i = 0; i < events; i++) run.universe.step();
                isDone = first.partition().directory().equals(B);

                Life life = blow.apply(run, first);
                run.universe.run(1_000_000L);
                assertTrue(run.universe.runUntil(() -> life.partition().move() == null, PATIENCE_NANOS));

                String where = "seed " + seed + " after " + events + " events";
                assertEquals(0, life.partition().log().earliestOffset(), where);
                assertEquals(ABORTED, life.partition().log().abortedTransactions(0, 2), where);
            }
        }
    }

    @Test
    void itStaysAbortedWhenMoreLeavesTheDiskAtAnyMoment() {
        everywhere((_, life) -> {
            life.on(() -> free(life, 3));
            return life;
        });
    }

    @Test
    void itStaysAbortedWhenThePowerGoesAtAnyMoment() {
        everywhere((run, _) -> {
            run.host.cutPower();
            run.loseSnapshotsOfTheCopy();
            Life again = run.new Life(1);
            again.awaitOpen();
            return again;
        });
    }
}
