package moldau.broker.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import moldau.base.sim.SimDisk;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.log.Tiering;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Deleted records stay deleted (I67), after a power cut at any event of a move between log directories.
class MovedStartOffsetTest extends MovingReplica {
    private static final int SEEDS = 2;
    private static final long SECOND_NANOS = 1_000_000_000L;
    /// Both offsets are within the first segment, so that no file name gives them away.
    private static final long FIRST_START = 2;
    private static final long SECOND_START = 4;

    @Test
    @Tag("long")
    void aLogKeepsItsStartOffset() {
        everywhere(Tiering.OFF);
    }

    @Test
    @Tag("long")
    void aTieredLogKeepsItsStartOffset() {
        everywhere(new Tiering(true, true, false, -1, 0, 0, -1));
    }

    @Test
    void aMoveWaitsUntilItsFullTargetHasRoomForTheStartOffset() {
        boolean isAfterMove = false;
        for (int untilFull = 0; !isAfterMove; untilFull++) {
            for (boolean getsRoom : List.of(false, true)) {
                var run = new MovedStartOffsetTest();
                Life life = run.moving(0, Tiering.OFF);
                run.step(untilFull);
                isAfterMove = life.partition().directory().equals(B);
                SimDisk target = run.host.disk(B);
                target.ills().sizeBytes(target.totalBytes() - target.usableBytes());
                run.universe.run(SECOND_NANOS);
                if (getsRoom) {
                    target.ills().emptied();
                    assertTrue(run.universe.runUntil(() -> life.partition().directory().equals(B), PATIENCE_NANOS));
                }
                String where = "the disk fills after " + untilFull + " events";
                if (life.partition().directory().equals(B)) {
                    assertEquals(FIRST_START, life.dirs.find(B).noted().storedStart(NAME), where);
                }
                assertEquals(FIRST_START, run.startAfterPowerCut(), where);
            }
        }
    }

    /// A disk that stays full also refuses the copy's flush, which alone would hold the move back. Here only the
    /// checkpoint may be refused.
    @Test
    void aMoveStoresTheStartOffsetAgainIfItsTargetWasFullForAMoment() {
        boolean isAfterMove = false;
        for (int untilFull = 0; !isAfterMove; untilFull++) {
            var run = new MovedStartOffsetTest();
            Life life = run.moving(0, Tiering.OFF);
            run.step(untilFull);
            isAfterMove = life.partition().directory().equals(B);
            SimDisk target = run.host.disk(B);
            target.ills().sizeBytes(target.totalBytes() - target.usableBytes());
            run.step(1);
            target.ills().emptied();

            String where = "the disk is full for the event after " + untilFull + " others";
            assertTrue(run.universe.runUntil(() -> life.partition().directory().equals(B), PATIENCE_NANOS), where);
            assertEquals(FIRST_START, life.dirs.find(B).noted().storedStart(NAME), where);
            assertEquals(FIRST_START, run.startAfterPowerCut(), where);
        }
    }

    /// Records are deleted before the move, and again after each of its events in turn.
    private static void everywhere(Tiering tiering) {
        for (int seed = 0; seed < SEEDS; seed++) {
            boolean isAfterMove = false;
            for (int untilDeletion = 0; !isAfterMove; untilDeletion++) {
                boolean isDone = false;
                for (int untilCut = 0; !isDone; untilCut++) {
                    var run = new MovedStartOffsetTest();
                    Life life = run.moving(seed, tiering);
                    run.step(untilDeletion);
                    isAfterMove = life.partition().directory().equals(B);
                    life.on(() -> life.partition().raiseStart(SECOND_START));
                    run.step(untilCut);
                    long confirmed = life.partition().confirmedStart();
                    isDone = life.partition().directory().equals(B) && confirmed == SECOND_START;
                    String where = "seed " + seed + ", " + untilDeletion + " and " + untilCut + " events";
                    assertTrue(untilCut < 200, where + ": the move does not end");

                    long start = run.startAfterPowerCut();
                    assertTrue(start >= Math.max(FIRST_START, confirmed), where + ": the log starts at " + start);
                }
            }
        }
    }

    private Life moving(int seed, Tiering ofTopic) {
        universe = new Universe(seed, Weather.CALM);
        host = universe.host("broker");
        tiering = ofTopic;
        records = 6;
        Life life = firstLife();
        life.on(life.upkeep::start);
        universe.run(SECOND_NANOS);
        life.on(() -> life.partition().raiseStart(FIRST_START));
        universe.run(SECOND_NANOS);
        assertEquals(FIRST_START, life.partition().confirmedStart());
        life.on(() -> life.moves.begin(life.partition(), life.dirs.find(B)));
        return life;
    }

    private void step(int events) {
        for (int i = 0; i < events; i++) universe.step();
    }

    private long startAfterPowerCut() {
        host.cutPower();
        var again = new Life(1);
        again.awaitOpen();
        return again.partition().log().earliestOffset();
    }
}
