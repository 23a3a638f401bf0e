package moldau.trials.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import moldau.broker.logging.LogLevels;
import moldau.broker.logging.LogProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// What becomes of a log of which records were deleted by request when a broker ends.
class OperatorsTest {
    private static final long SECOND = 1_000_000_000L;
    private static final Profile.Shape ALONE = new Profile.Shape(1, 1, true, 1, true);
    /// Of one whose topic is not compacted at first: such a one refuses.
    private static final long SEED = 0x2;

    @BeforeAll
    static void quiet() {
        LogProvider.install();
        LogLevels.ofProcess().silence();
    }

    /// Once it has had time to note where the log begins.
    @Test
    void theyStayDeleted() {
        holds(ALONE, new Fault(1, FaultKind.DELETE_RECORDS, 5 * SECOND, 0, 0, 1),
                new Fault(2, FaultKind.KILL, 18 * SECOND, SECOND, 0, 0));
    }

    private static void holds(Profile.Shape shape, Fault... faults) {
        Profile drawn = Profile.drawn(SEED, shape);
        Plan plan = Plan.of(SEED, new Profile(shape, drawn.storage(), drawn.load(), drawn.troubles(),
                drawn.weather().withPieceBytesMax(0), 25));

        Report report = Simulation.run(plan.withFaults(List.of(faults)));

        assertTrue(report.held(), report::toString);
        assertTrue(report.reached().getOrDefault("records were deleted", 0) > 0, report::toString);
    }
}
