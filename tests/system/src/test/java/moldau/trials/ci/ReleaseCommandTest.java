package moldau.trials.ci;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
@Tag("long")
@Tag("slow")
@Tag("services")
class ReleaseCommandTest {
    private ScratchClone clone;

    @BeforeEach
    void begin(@TempDir Path home) throws Exception {
        clone = new ScratchClone(home, ".ci/release", ".ci/benchmarks", ".ci/endurance", ".ci/steps.sh",
                ".ci/changes.sh", ".ci/first-seed", ".ci/RaceFigures.java", ".ci/install.sh", "bin/launch.sh",
                ".ci/SkippedTests.java", "bin/memory.sh", "docs/reference/benchmarks.md");
        clone.commit();
    }

    @Test
    void eachCommandListsItsSteps() throws Exception {
        for (String each : List.of("release", "benchmarks", "endurance")) {
            List<String> lines = clone.run(0, ".ci/" + each + " --list");
            assertTrue(lines.getFirst().startsWith("usage: .ci/" + each), lines::toString);
            assertTrue(lines.getLast().matches(".* take about [1-9]\\d+ minutes .*"), lines::toString);
        }
    }

    @Test
    void aKilledRunStopsItsStep() throws Exception {
        clone.run(0, "mkfifo ../began");
        declare("""
                first() { trap 'echo cleaned >> ../ran' EXIT; sleep 600 & echo $! > ../began; wait; }
                step first 1 first
                step second 1 'echo second >> ../ran'
                """);
        Process release = clone.start("exec .ci/release");
        String sleeper = clone.run(0, "cat ../began").getFirst();
        assertTrue(clone.run(2, ".ci/release").getFirst().contains("another list of steps is running"));
        release.destroyForcibly().waitFor();

        assertEquals(List.of("second passed"), table(0, ".ci/release second"));
        assertEquals("cleaned\nsecond\n", clone.read("../ran"));
        // Where nobody adopts orphans, a killed process stays as a zombie.
        clone.run(0, "for _ in $(seq 100); do grep -qs '^State:.[^Z]' /proc/" + sleeper
                + "/status || exit 0; sleep 0.1; done; exit 1");
    }

    @Test
    void allStepsRunDespiteAFailureAndANamedStepRunsAlone() throws Exception {
        declare("""
                step fails 1 'test -e ../fixed'
                step passes 1 'echo passes >> ../ran'
                optional_step rare 1 true
                """);
        assertEquals(List.of("fails FAILED", "passes passed"), table(1, ".ci/release"));
        assertTrue(clone.run(1, ".ci/release fails rare").getLast().endsWith(": .ci/release fails"));
        assertEquals(List.of("fails passed", "rare passed"), table(0, "touch ../fixed && .ci/release fails rare"));
        clone.run(2, ".ci/release passes misspelt");
        assertEquals("passes\n", clone.read("../ran"));
    }

    @Test
    void aStepWhoseAreaIsAsInTheLatestReleaseDoesNotRunAndTheTableSaysSo() throws Exception {
        declare("""
                area_step log 1 '^node/log/' true
                area_step client 1 '^libraries/client/' true
                """);
        assertEquals(List.of("log passed", "client passed"), table(0, ".ci/release"));
        clone.write("tests/compatibility/releases/0.9.0/commit", "unknown");
        clone.write("tests/compatibility/releases/0.10.0/commit", clone.run(0, "git rev-parse HEAD").getFirst());
        clone.write("node/log/Log.java", "changed");
        clone.commit();

        assertEquals(List.of("log passed", "client not"), table(0, ".ci/release"));
        assertTrue(clone.run(0, ".ci/release").getLast().endsWith("its area has not changed since 0.10.0"));
        assertEquals(List.of("client passed"), table(0, ".ci/release client"));
    }

    @Test
    void aSkippedTestCountsUnlessItIsMeantForAnotherStep() throws Exception {
        declare("""
                step nightly 1 'echo "skipped a.SlowTest#all: System property [rounds] does not exist"'
                step rootless 1 'echo "skipped a.PowerCutTest#cut: needs root"'
                step browser 1 'missing chromium'
                """);
        assertEquals(List.of("nightly passed", "rootless PARTIAL", "browser PARTIAL"), table(1, ".ci/release"));
    }

    @Test
    void aSkipThatOnlyMavensReportShowsCountsForTheStepThatWroteIt() throws Exception {
        clone.write("../report.xml", """
                <testsuite><testcase classname="a.OrdersTest"><skipped message="needs Fray"/></testcase></testsuite>
                """);
        declare("""
                # The files' clock is coarse, so the step writes until its report is younger than the step.
                report() { until [ "$1" -nt "$RESULT/commit" ]; do install -D ../report.xml "$1"; done; }
                step orders 1 'report tests/system/target/surefire-reports/TEST-a.OrdersTest.xml'
                step next 1 true
                """);
        assertEquals(List.of("orders PARTIAL", "next passed"), table(1, ".ci/release"));
    }

    @Test
    void theTableNamesTheCommitAndWhetherItWasChanged() throws Exception {
        declare("step first 1 true\n");
        String commit = clone.run(0, "git rev-parse --short HEAD").getFirst();

        assertTrue(clone.run(0, ".ci/release").getLast().contains(" " + commit + "-dirty "));
    }

    @Test
    void theFiguresOfARaceGoIntoTheManual() throws Exception {
        String head = "| measurement | ratio | Moldau | Apache Kafka | unit |\n|---|---|---|---|---|\n";
        String node = head + "| from an empty directory to the first record | **0.10** | 0.5 (0.4 to 0.6) | 5 | s |\n"
                + "| idle memory | **0.25** | 100 | 400 | MB resident |\n";
        String race = "Written by `moldau race --quick`: Moldau 9.9 beside Apache Kafka 8.8, with defaults.\n"
                + "The machine, which nodes and loads share: 4 cores, Linux 6.1, Java 25.\n\n## Node\n\n" + node
                + "\n## Broker, 1 event loop\n\n" + head
                + "| produce 1 KB records in batches of 16 KB | **0.50** | 2 | 4 | µs of CPU per record |\n"
                + "| producer to consumer, 1,000 records/s | **2.00** | 6 (5 to 7) | 3 | ms, 99th percentile |\n"
                + "\n## Broker, 8 event loops\n\n" + head
                + "| produce 1 KB records in batches of 16 KB | **0.75** | 3 | 4 | µs of CPU per record |\n"
                + "| producer to consumer, 1,000 records/s | **3.00** | 9 | 3 | ms, 99th percentile |\n"
                + "\n## Streams\n\n" + head + "| count in windows | **0.10** | 1 | 10 | µs of CPU per record |\n";
        String write = "$JAVA_HOME/bin/java -XX:TieredStopAtLevel=1 .ci/RaceFigures.java ../race.md"
                + " docs/reference/benchmarks.md";
        clone.write("../race.md", race);
        clone.run(0, write);

        String page = clone.read("docs/reference/benchmarks.md");
        assertTrue(page.contains("### Node\n\n" + node + "\n"), page);
        assertTrue(page.contains("Moldau 9.9 beside Apache Kafka 8.8, on 4 cores, Linux 6.1, Java 25."
                + " An earlier run measured these: Client; Queues;"), page);
        assertTrue(page.contains("| producer to consumer, 1,000 records/s | **3.00** | 9 | 3 |"), page);

        clone.write("../race.md", race.replace("100 | 400", "1 | 4") + "\n## Unknown\n\n" + head);
        clone.run(1, write);
        assertEquals(page, clone.read("docs/reference/benchmarks.md"));
    }

    /// Replaces the steps of `.ci/release`.
    private void declare(String steps) throws Exception {
        clone.write(".ci/release", "#!/usr/bin/env bash\n. .ci/steps.sh\n" + steps + "run_steps \"$@\"\n");
    }

    /// Returns the name and the result of each row of the closing table.
    private List<String> table(int status, String command) throws Exception {
        return clone.run(status, command).stream().dropWhile(line -> !line.startsWith("step ")).skip(1)
                .takeWhile(line -> !line.startsWith("To repeat"))
                .map(row -> String.join(" ", List.of(row.split(" +")).subList(0, 2))).toList();
    }
}
