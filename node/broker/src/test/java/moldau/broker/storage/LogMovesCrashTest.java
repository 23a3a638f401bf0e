package moldau.broker.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.function.Consumer;
import moldau.base.sim.SeedSample;
import moldau.base.sim.SimDisk;
import moldau.base.sim.Universe;
import moldau.base.sim.Weather;
import moldau.log.LogSettings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The process, the power or the target goes after every single event of a move between directories.
@Tag("sampled")
class LogMovesCrashTest extends MovingReplica {
    private static final int SEEDS = SeedSample.of(5);
    /// Of tests that try every pair of moments.
    private static final int SEEDS_OF_PAIRS = 2;

    /// I5, I19: whichever event is the last of the process.
    @Test
    void aProcessThatEndsAnywhereLosesNothing() {
        everywhere(false, LogSettings.Durability.REPLICATED);
    }

    /// I12, I19: and whatever of what was not synced goes with the power.
    @Test
    void aPowerCutAnywhereLosesNothingThatWasSynced() {
        everywhere(true, LogSettings.Durability.FSYNC);
    }

    /// The move ends, the log goes on where it was, and a start without the other directory finds all.
    @Test
    void aTargetThatFailsAnywhereEndsTheMoveAndLosesNothing() {
        failures(false, LogSettings.Durability.REPLICATED);
    }

    @Test
    void aTargetThatFailsAnywhereLosesNothingThatWasSynced() {
        failures(true, LogSettings.Durability.FSYNC);
    }

    private static void failures(boolean power, LogSettings.Durability durability) {
        int moments = 0;
        for (int seed = 0; seed < SEEDS_OF_PAIRS; seed++) {
            boolean done = false;
            for (int events = 0; !done; events++, moments++) {
                var run = new LogMovesCrashTest();
                run.universe = new Universe(seed, Weather.CALM);
                run.host = run.universe.host("broker");
                run.durability = durability;
                done = run.failAfter(events, power);
            }
        }
        assertTrue(moments > 20 * SEEDS_OF_PAIRS, "only " + moments + " moments were tried");
    }

    /// @return whether the move had ended before
    private boolean failAfter(int events, boolean power) {
        Life life = firstLife();
        universe.run(12 * BETWEEN_NANOS);
        life.on(() -> life.moves.begin(life.partition(), life.dirs.find(B)));
        for (int i = 0; i < events; i++) universe.step();
        if (life.partition().directory().equals(B)) return true;
        failing.add(B);
        SimDisk target = host.disk(B);
        target.ills().gone(true);
        universe.run(RECORDS * BETWEEN_NANOS + 1_000_000_000L);

        String where = "seed " + universe.seed() + " after " + events + " events";
        assertEquals(A, life.partition().directory(), where);
        assertNull(life.partition().move(), where);
        assertEquals(id(A), told, where);
        assertEquals(expected(RECORDS), values(life.partition()), where);
        assertEquals(0, target.slicesLent() + host.disk(A).slicesLent(), where);
        target.ills().heal();
        if (power) host.cutPower();
        else host.kill();
        gone.add(B);
        var without = new Life(1);
        without.awaitOpen();
        assertEquals(expected(RECORDS), values(without.partition()), where);
        host.kill();
        gone.clear();
        failing.clear();
        var with = new Life(2);
        with.awaitOpen();
        assertEquals(expected(RECORDS), values(with.partition()), where);
        assertEquals(A, with.partition().directory(), where);
        return false;
    }

    /// The log has made way, the copy cannot be kept up, and the process ends before the log has its name
    /// again.
    @Test
    @Tag("long")
    @Tag("slow")
    void aTargetThatFillsInTheLastMomentLosesNothing() {
        lateDepartures(false, LogSettings.Durability.REPLICATED, LogMovesCrashTest::fill);
    }

    @Test
    @Tag("long")
    @Tag("slow")
    void aTargetThatFillsInTheLastMomentLosesNothingThatWasSynced() {
        lateDepartures(true, LogSettings.Durability.FSYNC, LogMovesCrashTest::fill);
    }

    @Test
    @Tag("long")
    void aTargetThatCannotSyncInTheLastMomentLosesNothingThatWasSynced() {
        lateDepartures(true, LogSettings.Durability.FSYNC, disk -> disk.ills().failsSync(_ -> true));
    }

    private static void fill(SimDisk disk) {
        disk.ills().sizeBytes(disk.totalBytes() - disk.usableBytes());
    }

    private static void lateDepartures(boolean power, LogSettings.Durability durability, Consumer<SimDisk> blow) {
        int moments = 0;
        for (int seed = 0; seed < SEEDS_OF_PAIRS; seed++) {
            boolean done = false;
            for (int first = 0; !done; first++) {
                for (int later = 0; later < 24; later++, moments++) {
                    var run = new LogMovesCrashTest();
                    run.universe = new Universe(seed, Weather.CALM);
                    run.host = run.universe.host("broker");
                    run.durability = durability;
                    run.betweenNanos = BETWEEN_NANOS / 8;
                    run.records = 20 * RECORDS;
                    done = run.departLate(first, later, power, blow);
                }
            }
        }
        assertTrue(moments > 100 * SEEDS_OF_PAIRS, "only " + moments + " moments were tried");
    }

    /// @return whether the move had ended before
    private boolean departLate(int events, int later, boolean power, Consumer<SimDisk> blow) {
        Life life = firstLife();
        universe.run(5 * betweenNanos);
        life.on(() -> life.moves.begin(life.partition(), life.dirs.find(B)));
        assertTrue(universe.runUntil(() -> life.partition().move() != null
                && life.partition().move().isTwin(), PATIENCE_NANOS));
        for (int i = 0; i < events; i++) universe.step();
        boolean done = life.partition().directory().equals(B);
        failing.add(B);
        blow.accept(host.disk(B));
        for (int i = 0; i < later; i++) universe.step();
        if (power) host.cutPower();
        else host.kill();
        int promised = power ? synced : written;
        List<String> found = places();
        host.disk(B).ills().heal();
        failing.clear();

        var again = new Life(1);
        again.awaitOpen();
        String where = "seed " + universe.seed() + ", " + events + " and " + later + " events, " + found;
        List<String> values = values(again.partition());
        assertTrue(values.size() >= promised, where + ": " + values.size() + " of " + promised);
        assertEquals(expected(values.size()), values, where);
        assertTrue(universe.runUntil(() -> again.partition().move() == null, PATIENCE_NANOS), where);
        return done;
    }

    private static void everywhere(boolean power, LogSettings.Durability durability) {
        int moments = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            boolean done = false;
            for (int last = 0; !done; last++) {
                var run = new LogMovesCrashTest();
                run.universe = new Universe(seed, Weather.CALM);
                run.host = run.universe.host("broker");
                run.durability = durability;
                done = run.cutAfter(last, power);
                moments++;
            }
        }
        assertTrue(moments > 50 * SEEDS, "only " + moments + " moments were tried");
    }

    /// @return whether the move had ended before
    private boolean cutAfter(int events, boolean power) {
        Life life = firstLife();
        universe.run(12 * BETWEEN_NANOS);
        life.on(() -> life.moves.begin(life.partition(), life.dirs.find(B)));
        for (int i = 0; i < events; i++) universe.step();
        boolean done = life.partition().directory().equals(B) && life.appended == RECORDS;
        if (power) host.cutPower();
        else host.kill();
        int promised = power ? synced : written;
        List<String> found = places();

        var again = new Life(1);
        again.awaitOpen();
        String where = "seed " + universe.seed() + " after " + events + " events, " + found;
        List<String> values = values(again.partition());
        assertTrue(values.size() >= promised, where + ": " + values.size() + " of " + promised);
        assertEquals(expected(values.size()), values, where);
        assertTrue(universe.runUntil(() -> again.partition().move() == null, PATIENCE_NANOS), where);

        universe.run(1_000_000_000L);
        assertEquals(values, values(again.partition()), where);
        assertEquals(List.of(again.partition().directory() + " LIVE"), places(), where);
        assertEquals(id(again.partition().directory()), told, where);
        return done;
    }
}
