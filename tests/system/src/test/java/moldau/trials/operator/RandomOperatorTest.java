package moldau.trials.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs `-Doperator.seeds` seeds of the random operator, beginning with `-Doperator.from`. A seed that fails prints all
/// its commands with their output.
///
/// The operator runs the real commands of mirror, backup, restore and undelete in any order, on two simulated clusters
/// that must equal a model. In two of three seeds, a tool enforces its topic settings meanwhile, as Strimzi and
/// Terraform do.
@Tag("long")
@Tag("slow")
@Tag("services")
@Tag("moldau.broker.mirror")
class RandomOperatorTest {
    private static final int FAILURES_MAX = 5;
    private static final int SEEDS = 12;
    /// So many seeds would prove little if they never got this far.
    private static final List<String> COMMON = List.of("a move was rehearsed", "a mirror was promoted",
            "a promotion was refused", "a mirror was failed over", "a failback continued a topic",
            "a backup was pruned", "topics were restored", "a topic was undeleted",
            "a backup met an open transaction", "an application was moved", "STRIMZI met a fence",
            "TERRAFORM met a promoted topic");

    @TempDir
    Path files;

    @Test
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    void theClustersEqualTheModelAfterEachCommand() {
        run(Long.getLong("operator.from", 0), Integer.getInteger("operator.seeds", SEEDS));
    }

    /// With these, each mutant is found by several seeds, so that none survives when a change shifts the seeds.
    @Test
    void furtherSeedsHold() {
        run(SEEDS, 3 * SEEDS);
    }

    private void run(long from, int count) {
        var reached = new TreeMap<String, Integer>();
        var failures = new ArrayList<String>();
        for (long seed = from; seed < from + count && failures.size() < FAILURES_MAX; seed++) {
            try {
                OperatorRun.run(seed, files, reached);
                OperatorRun.runApplication(seed, files, reached);
            } catch (AssertionError e) {
                e.printStackTrace(System.out);
                failures.add(e.getMessage());
            }
        }
        reached.forEach((what, times) -> System.out.println(times + " times: " + what));
        assertEquals(List.of(), failures);
        if (count >= SEEDS) assertEquals(COMMON, COMMON.stream().filter(reached::containsKey).toList());
    }

    @Test
    void aSeedRepeatsExactly() {
        assertEquals(OperatorRun.run(2, files, new TreeMap<>()), OperatorRun.run(2, files, new TreeMap<>()));
    }
}
