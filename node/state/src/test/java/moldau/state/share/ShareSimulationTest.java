package moldau.state.share;

import java.util.List;
import java.util.SplittableRandom;
import moldau.state.Mutant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Two queues on one share coordinator through seeded storms: see [SimulatedQueue] for what must hold. And tests of
/// that test: faults are put in one at a time, and it must find each. `-Dmoldau.seeds=N` runs more.
final class ShareSimulationTest {
    private static final int SEEDS = Integer.getInteger("moldau.seeds", 80);
    private static final int STORM_STEPS = 600;
    private static final int CALM_STEPS_MAX = 20_000;
    private static final int STEP_MS = 20;

    @Test
    @Tag("long")
    void everyJobIsDoneOrDeadAndNoneComesAfterItsEnd() {
        for (int seed = 0; seed < SEEDS; seed++) {
            try {
                run(seed);
            } catch (AssertionError | RuntimeException broken) {
                throw new AssertionError("seed " + seed, broken);
            }
        }
    }

    static List<Arguments> mutants() {
        return List.of(
                Arguments.of("a deposed leader still writes", "ShareCoordinator",
                        "return leaderEpoch < known.now.leaderEpoch() ?", "return false ?"),
                Arguments.of("a late initialization makes the group begin anew", "ShareCoordinator",
                        "asked.stateEpoch() == before.stateEpoch() &&", "false &&"),
                Arguments.of("the log is cut behind a snapshot that is needed", "ShareCoordinator",
                        "needed = Math.min(needed, each.offset)", "needed = Math.min(needed, each.offset + 1)"),
                Arguments.of("a late release undoes an acceptance", "StateBatch",
                        "new PriorityQueue<>(PROGRESS.reversed())", "new PriorityQueue<>(PROGRESS)"),
                Arguments.of("anybody may acknowledge what is locked", "SharePartition",
                        "DeliveryState.ACQUIRED && run.owner.equals(member);", "DeliveryState.ACQUIRED;"),
                Arguments.of("a record that waits is passed over with the marker behind it", "Acquisition",
                        "passOver(next, last);", "passOver(cursor, last);"),
                Arguments.of("a record that came back loses its place among those of its key", "SharePartition",
                        "if (state == DeliveryState.AVAILABLE) return;", ""),
                Arguments.of("a key is free before the end of its record is written", "SharePartition",
                        "        isWriting = true;", "backlog.keys().writing(_ -> false); backlog.keys().written();"),
                Arguments.of("a search for a key takes a record behind a part that it has not read", "KeyOrder",
                        "search.from < readFrom ||", ""),
                Arguments.of("a key that is not known is taken to have no earlier record", "KeyOrder",
                        "first == KeyTable.ABSENT && !knowsAllBefore(readFrom)", "false"),
                Arguments.of("a record whose entry has made room is forgotten", "UpcomingRecords",
                        "dropped.merge(Backlog.stretchOf(last.offset()), dueMs, Math::min);", ""),
                Arguments.of("a release has no delay", "SharePartition", "backoffMs() > 0", "backoffMs() < 0"),
                Arguments.of("what a new leader knows nothing of counts as done", "SharePartition",
                        "Long.MIN_VALUE, memory);",
                        "Long.MIN_VALUE, memory); skip(start, end - 1);"));
    }

    @Tag("long")
    @ParameterizedTest(name = "{0}")
    @MethodSource("mutants")
    void everyFaultIsFound(String fault, String file, String right, String wrong, @TempDir Path dir) throws Exception {
        assertNotEquals(-1L, new Mutant(ShareSimulationTest.class, dir).with(file, right, wrong).firstBroken(500),
                fault);
    }

    static long firstBroken(int seeds) {
        for (int seed = 0; seed < seeds; seed++) {
            try {
                run(seed);
            } catch (AssertionError | RuntimeException _) {
                return seed;
            }
        }
        return -1;
    }

    private static void run(long seed) {
        var random = new SplittableRandom(seed);
        var states = new SimulatedStates(random);
        var queues = List.of(new SimulatedQueue(random, states, 0), new SimulatedQueue(random, states, 1));
        for (int step = 0; step < STORM_STEPS || !queues.stream().allMatch(SimulatedQueue::isFinished); step++) {
            assertTrue(step < STORM_STEPS + CALM_STEPS_MAX, "the queues are stuck");
            states.isHealthy = step >= STORM_STEPS;
            states.step((long) step * STEP_MS);
            for (SimulatedQueue each : queues) each.step((long) step * STEP_MS);
        }
        states.takeOver();
        queues.forEach(SimulatedQueue::checkFinished);
    }
}
