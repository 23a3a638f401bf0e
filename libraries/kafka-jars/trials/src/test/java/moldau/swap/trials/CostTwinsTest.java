package moldau.swap.trials;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Map;
import java.util.stream.LongStream;
import moldau.server.Server;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// One program works off a random backlog on Apache's jars and on ours. Ours must finish in a heap in which Apache's
/// finishes, with at most a quarter more disk at its peak.
///
/// `-Dcosts.seeds=N` runs that many seeds, beginning with `-Dcosts.from=SEED`.
@Tag("long")
@Tag("slow")
@Tag("libraries")
class CostTwinsTest {

    /// A JVM needs this much beside what is live, to collect at all.
    private static final int SPARE_MB = 6;
    /// The blocks of a few directories and notes.
    private static final int SPARE_KB = 64;

    static LongStream seeds() {
        long from = Long.getLong("costs.from", 0);
        return LongStream.range(from, from + Integer.getInteger("costs.seeds", DrawnBacklog.Work.values().length));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void oursCostsNoMore(long seed, @TempDir Path folder) throws Exception {
        DrawnBacklog backlog = DrawnBacklog.of(seed);
        try (Server server = TrialNode.start(folder, Map.of("group.initial.rebalance.delay.ms", "0"))) {
            String brokers = server.bootstrapServers();
            backlog.prepare(brokers);
            ProgramCosts theirs =
                    ProgramCosts.of(TestedJars.APACHES_WHOLE, ProgramCosts.AMPLE_HEAP_MB, brokers, backlog, folder);
            String report = "-Dcosts.seeds=1 -Dcosts.from=" + seed + ": " + backlog + ", Apache's " + theirs;
            // Apache's cannot finish in less than it keeps alive, so it runs again only where ours does not finish.
            int heapMb = theirs.heapMb() + SPARE_MB;
            ProgramCosts ours;
            while ((ours = ProgramCosts.of(TestedJars.SWAPPED, heapMb, brokers, backlog, folder)) == null) {
                assertNull(ProgramCosts.of(TestedJars.APACHES_WHOLE, heapMb, brokers, backlog, folder),
                        report + ": only Apache's finishes in " + heapMb + " MB");
                heapMb += heapMb / 4;
            }
            report += ", ours " + ours + " in " + heapMb + " MB";
            System.out.println(report);
            assertEquals(backlog.records(), ours.records(), report);
            assertTrue(ours.diskKb() <= theirs.diskKb() * 5 / 4 + SPARE_KB, report);
        }
    }
}
