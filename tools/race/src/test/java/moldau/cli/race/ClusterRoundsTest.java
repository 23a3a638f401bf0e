package moldau.cli.race;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import moldau.cli.race.ClusterRounds.Side;
import moldau.cli.race.generator.Delivered;
import moldau.cli.race.generator.Latencies;
import org.junit.jupiter.api.Test;

class ClusterRoundsTest {
    private static final long SECOND = 1_000_000_000;

    private final RaceResults results = new RaceResults(_ -> {}, _ -> {});
    private final ClusterRounds rounds = new ClusterRounds(Race.Size.FULL, SECOND, results);
    private final List<Long> runNanos = new ArrayList<>();

    /// A second in which the generator used a quarter of a core.
    private static ClusterUsage usage(int megabytes, long brokerNanos, long compilerNanos) {
        return new ClusterUsage(new Delivered(1, megabytes * 1_000_000L, SECOND, new Latencies(), new Latencies()),
                brokerNanos, compilerNanos, SECOND / 4);
    }

    /// @param usage of each run by its number, with the warm-up runs
    private Side ours(IntFunction<ClusterUsage> usage) {
        return new Side("Moldau", nanos -> {
            runNanos.add(nanos);
            return ClusterRun.ofHighestRate(usage.apply(runNanos.size() - 1));
        });
    }

    private String report() {
        return new RaceReport(List.of(), results.lines(), results.leftOut()).markdown();
    }

    @Test
    void runsThatAgreeGiveRatiosAndTheGeneratorsShare() throws Exception {
        var theirs = new Side("Apache Kafka", _ -> ClusterRun.ofHighestRate(usage(100, 2 * SECOND, 0)));

        rounds.measureWarm("load", List.of(ours(_ -> usage(200, SECOND, 0)), theirs));

        assertEquals(7, runNanos.size());
        assertEquals(List.of(2.0, 0.25), results.lines().stream().map(RaceLine::ratio).toList());
        assertTrue(report().contains("on Moldau the generator used 25 % of a core, which is 20 % of"), this::report);
        assertFalse(report().contains("disagree"), this::report);
    }

    @Test
    void runsThatDisagreeAreRepeatedLongerAndThenTheLineSaysSo() throws Exception {
        rounds.measureWarm("load", List.of(ours(run -> usage(run % 5 == 0 ? 120 : 100, SECOND, 0))));

        assertEquals(5, runNanos.stream().filter(each -> each == 2 * SECOND).count());
        assertTrue(report().contains("the 5 runs of Moldau disagree by 20 %"), this::report);
    }

    @Test
    void theWarmUpLastsUntilTheCompilersRest() throws Exception {
        rounds.measureWarm("load", List.of(ours(run -> usage(100, SECOND, run < 4 ? SECOND : 0))));

        assertEquals(10, runNanos.size());
        assertFalse(report().contains("not warm"), this::report);
    }

    @Test
    void brokersThatNeverGetWarmAreSaidToBeSo() throws Exception {
        rounds.measureWarm("load", List.of(ours(_ -> usage(100, SECOND, SECOND / 2))));

        assertTrue(report().contains("Moldau was not warm: its compilers added 50 %"), this::report);
    }

    @Test
    void whatWasNotMeasuredHasNoLine() throws Exception {
        var remote = new Side("kafka1:9092", _ -> ClusterRun.ofFixedRate(usage(100, 0, 0)));

        rounds.measureWarm("load", List.of(remote));

        assertEquals(List.of(), results.lines());
        assertTrue(report().contains("- load: producer to consumer, p99.9: a run was too short"), this::report);
    }
}
