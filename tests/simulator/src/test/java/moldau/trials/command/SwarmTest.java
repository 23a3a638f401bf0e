package moldau.trials.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import moldau.base.RareSituation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Seeds over all shapes of clusters, one thread a core: a few in each build, twenty thousand with `mvn -Pnightly`.
class SwarmTest {
    private static final int SEEDS = Integer.getInteger("simulation.seeds", 4);
    private static final long FROM = Long.getLong("simulation.from", 0x5000);
    private static final int MEGABYTES_A_THREAD = 1000;

    @Test
    void aSwarmThatNamesNoShapeDrawsThemAll() {
        var options = new Options(new String[0]);

        assertEquals(EnumSet.allOf(NamedShape.class), LongStream.range(FROM, FROM + 1000)
                .mapToObj(seed -> SeedRun.of(seed, options).shape()).collect(Collectors.toSet()));
    }

    @Test
    void theCommandOfAFailureRepeatsItsPlan() {
        var options = new Options(new String[] {"--without", "F17"});
        SeedRun run = LongStream.range(0, 100).mapToObj(seed -> SeedRun.of(seed, options))
                .filter(each -> each.shape().hasPlan()).findFirst().orElseThrow();

        var typed = new Options(run.command().substring("./moldau simulate run ".length()).split(" "));

        assertEquals(run.plan(), SeedRun.of(Long.decode(typed.word("a seed")), typed).plan());
    }

    @Test
    void onlyALargeSwarmFailsForARareSituationThatItHasNeverReached() {
        var tally = new SwarmTally();
        var run = new SeedRun(0, NamedShape.PROTOCOL, new Options(new String[0]));
        var allButOne = EnumSet.complementOf(EnumSet.of(RareSituation.LOGS_DIVERGE));

        for (int i = 1; i < SwarmTally.PROTOCOL_SEEDS_TO_REACH_ALL; i++) tally.ran(run, reaching(allButOne), 0);
        assertFalse(tally.reportsUnreached());

        tally.ran(run, reaching(allButOne), 0);
        assertTrue(tally.reportsUnreached());

        tally.ran(run, reaching(EnumSet.of(RareSituation.LOGS_DIVERGE)), 0);
        assertFalse(tally.reportsUnreached());
    }

    private static SeedRun.Result reaching(Set<RareSituation> situations) {
        return new SeedRun.Result("", "", 0, 0, 0,
                situations.stream().collect(Collectors.toMap(RareSituation::name, _ -> 1)), null);
    }

    @Test
    @Tag("long")
    @Tag("slow")
    void everyPromiseIsKeptInEveryShape() throws Exception {
        int threads = Math.min(SEEDS, Runtime.getRuntime().availableProcessors());
        Process process = new ProcessBuilder(ProcessHandle.current().info().command().orElseThrow(), "-ea:moldau...",
                "-Xmx" + threads * MEGABYTES_A_THREAD + "m", "-XX:+UseParallelGC", "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow", "-cp", System.getProperty("java.class.path"),
                Simulate.class.getName(), "swarm", "--from", "" + FROM, "--seeds", "" + SEEDS,
                "--threads", "" + threads)
                .redirectErrorStream(true).start();
        var lines = new ArrayList<String>();
        process.inputReader().lines().peek(System.out::println).forEach(lines::add);

        assertEquals(List.of(), lines.stream().filter(each -> each.startsWith("{\"seed\"")).toList());
        assertEquals(0, process.waitFor(), lines::getLast);
        assertTrue(lines.getLast().startsWith("{\"seeds\":" + SEEDS + ","), lines::getLast);
    }
}
