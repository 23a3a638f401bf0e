package moldau.trials.ci;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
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
@Tag("services")
class ReleaseCommandTest {
    private static final String STEPS = ".ci/release-steps.sh";

    private ScratchClone clone;

    @BeforeEach
    void begin(@TempDir Path home) throws Exception {
        clone = new ScratchClone(home, ".ci/release", STEPS, ".ci/release-benchmarks.sh", ".ci/release-pages.sh",
                ".ci/RaceFigures.java", ".ci/install.sh", "bin/launch.sh", "bin/memory.sh", "README.md",
                "docs/get-started/quickstart.md", "docs/get-started/install.md", "docs/reference/benchmarks.md",
                "docs/develop/kafka-connect.md");
        clone.commit("");
    }

    @Test
    void aKilledRunStopsItsStepAndGoesOnThere() throws Exception {
        clone.run(0, "mkfifo ../began");
        clone.write(STEPS, """
                step first 'echo first >> ../ran' README.md
                second() { trap 'echo cleaned >> ../ran' EXIT; sleep 600 & echo $! > ../began; wait; }
                step second 'test -e ../resumed || second' README.md
                step third 'echo third >> ../ran' README.md
                """);
        Process release = clone.start("exec .ci/release");
        String sleeper = clone.run(0, "cat ../began").getFirst();
        assertTrue(clone.run(2, ".ci/release").getFirst().contains("another .ci/release is running"));
        release.destroyForcibly().waitFor();

        assertEquals(List.of("first kept", "second passed", "third passed"),
                table(0, "touch ../resumed && .ci/release"));
        assertEquals("first\ncleaned\nthird\n", clone.read("../ran"));
        // Where nobody adopts orphans, a killed process stays as a zombie.
        clone.run(0, "for _ in $(seq 100); do grep -qs '^State:.[^Z]' /proc/" + sleeper
                + "/status || exit 0; sleep 0.1; done; exit 1");
    }

    @Test
    void onlyAStepThatPassedWithUnchangedInputsIsKept() throws Exception {
        clone.write(STEPS, """
                step fails 'test -e ../mended' bin
                step edits 'echo more >> README.md' README.md
                step passes true docs
                """);
        assertEquals(List.of("fails FAILED", "edits CHANGED", "passes passed"), table(1, ".ci/release"));
        assertEquals(List.of("fails passed", "passes kept"), table(0, "touch ../mended && .ci/release fa pa"));
        assertEquals(List.of("fails kept", "edits due", "passes due"),
                table(0, "rm docs/get-started/install.md && .ci/release --plan"));
        clone.run(2, ".ci/release passes misspelt");
        clone.run(0, ".ci/release --plan pa passes");
    }

    @Test
    void anotherMachineGoesOnFromTheListOfPassedSteps() throws Exception {
        clone.write(STEPS, """
                step all 'echo all >> ../ran' .
                step page 'echo page >> ../ran' README.md
                step partial '. .ci/install.sh; missing chromium' bin
                step fails false bin
                """);
        assertEquals(List.of("all passed", "page passed", "partial PARTIAL", "fails FAILED"), table(1, ".ci/release"));
        clone.commit("");
        assertEquals(List.of("all kept", "page kept", "partial due", "fails due"),
                table(0, "rm -r ../cache && .ci/release --plan"));
        assertEquals(List.of("all passed", "page kept"), table(0, "echo >> bin/memory.sh && .ci/release all page"));
        assertEquals("all\npage\nall\n", clone.read("../ran"));
        assertEquals(2, clone.read(".ci/release-passed").lines().count());
    }

    @Test
    void aBenchmarkIsNotDueAgainOnAnotherMachine() throws Exception {
        assertEquals(clone.run(0, ".ci/release --plan floors benchmarks"),
                clone.run(0, "nproc() { echo 999; }; export -f nproc; .ci/release --plan floors benchmarks"));
    }

    @Test
    void aStepThatLacksAProgramDoesNotPass() throws Exception {
        clone.write(STEPS, """
                step browser '. .ci/install.sh; printf "\\e[0m"; test -e ../installed || missing chromium' bin
                """);
        assertEquals(List.of("browser PARTIAL"), table(1, ".ci/release"));
        assertEquals(List.of("browser PARTIAL"), table(1, "touch ../installed && .ci/release"));
        assertEquals(List.of("browser passed"), table(0, ".ci/release browser"));
        assertEquals(List.of("browser kept"), table(0, ".ci/release"));
    }

    @Test
    void aSkippedTestCountsUnlessItIsMeantForAnotherStep() throws Exception {
        clone.write(STEPS, """
                step nightly 'echo "skipped a.SlowTest#all: System property [rounds] does not exist"' bin
                step rootless 'echo "skipped a.PowerCutTest#cut: needs root"' bin
                """);
        assertEquals(List.of("nightly passed", "rootless PARTIAL"), table(1, ".ci/release"));
    }

    @Test
    void aChangeRepeatsOnlyTheStepsThatItCanAffect() throws Exception {
        assertEquals(List.of("manual"), affectedBy("echo 'A sentence.' | tee -a README.md docs/*/*.md > docs/new.md"));
        boolean emulatesArm = System.getProperty("os.arch").equals("amd64");
        assertEquals(emulatesArm ? List.of("packages", "arm", "manual") : List.of("packages", "manual"),
                affectedBy("printf '```sh\\nls\\n```\\n' >> README.md"));
        assertEquals(List.of("lint", "verify", "services", "browser", "connect", "keycloak", "packages", "console-tabs",
                "analytics", "manual"),
                affectedBy("install -D /dev/null services/console/src/main/resources/web/home.js"));
        List<String> byConsole = affectedBy("install -D /dev/null services/console/src/main/java/Console.java");
        assertTrue(byConsole.containsAll(List.of("browser", "soak")), byConsole::toString);
        assertFalse(byConsole.contains("swarm-01") || byConsole.contains("java-17"), byConsole::toString);
        List<String> byCi = affectedBy("echo >> .ci/run");
        assertTrue(byCi.containsAll(List.of("verify", "long", "browser")), byCi::toString);
        assertTrue(affectedBy("install -D /dev/null dist/connect/worker.txt").contains("verify"));
        assertEquals(List.of("lint", "manual"), affectedBy("install -D /dev/null docs/images/console.mjs"));
        List<String> all = table(0, ".ci/release --plan").stream().filter(row -> row.endsWith(" due"))
                .map(row -> row.split(" ")[0]).toList();
        assertEquals(all, affectedBy("install -D /dev/null node/log/src/main/java/moldau/log/Log.java"));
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
                + "\n## Streams\n\n" + head + "| count in windows | **0.10** | 1 | 10 | µs of CPU per record |\n";
        String write = "$JAVA_HOME/bin/java -XX:TieredStopAtLevel=1 .ci/RaceFigures.java ../race.md"
                + " docs/reference/benchmarks.md README.md";
        clone.write("../race.md", race);
        clone.run(0, write);

        String page = clone.read("docs/reference/benchmarks.md");
        assertTrue(page.contains("### Node\n\n" + node + "\n"), page);
        assertTrue(page.contains("Moldau 9.9 beside Apache Kafka 8.8, on 4 cores, Linux 6.1, Java 25."
                + " An earlier run measured these: Broker, 8 event loops; Client; Queues;"), page);
        assertTrue(clone.read("README.md").contains("99th percentile | 6 ms | 3 ms |\n"));

        clone.write("../race.md", race.replace("100 | 400", "1 | 4") + "\n## Unknown\n\n" + head);
        clone.run(1, write);
        assertEquals(page, clone.read("docs/reference/benchmarks.md"));
    }

    @Test
    void onlyABenchmarkThatHasPassedReplacesItsPage() throws Exception {
        String page = "docs/reference/benchmarks/speed.md";
        clone.write(STEPS, """
                . .ci/release-pages.sh
                speed() { printed '^took' 'cat ../figures; test ! -e ../broken'; }
                benchmark speed 'How fast' speed README.md
                """);
        clone.run(0, "printf '#!/bin/sh\\necho Moldau 9.9\\n' > moldau && chmod +x moldau");
        clone.write("../figures", "starting\ntook 3 s\n");
        clone.run(0, ".ci/release --plan && test ! -e " + page);
        assertEquals(List.of("speed passed"), table(0, ".ci/release"));
        String written = clone.read(page);
        assertTrue(written.startsWith("# How fast\n") && written.contains("Moldau 9.9"), written);
        assertTrue(written.endsWith("```text\ntook 3 s\n```\n"), written);

        assertEquals(List.of("speed kept"), table(0, "rm " + page + " && .ci/release"));
        clone.write("../figures", "no figure\n");
        assertEquals(List.of("speed FAILED"), table(1, "echo >> README.md && .ci/release"));
        clone.write("../figures", "took 1 s\n");
        assertEquals(List.of("speed FAILED"), table(1, "touch ../broken && .ci/release"));
        clone.write(STEPS, ". .ci/release-pages.sh; benchmark speed Title '. .ci/install.sh; missing peer' bin\n");
        assertEquals(List.of("speed PARTIAL"), table(1, ".ci/release"));
        assertEquals(written, clone.read(page));
    }

    /// Returns the steps whose hash the command changes.
    private List<String> affectedBy(String command) throws Exception {
        List<String> before = clone.run(0, ".ci/release --plan");
        clone.run(0, command);
        return clone.run(0, ".ci/release --plan").stream().filter(row -> !before.contains(row))
                .map(row -> row.split(" ")[0]).toList();
    }

    /// Returns the name and the result of each row of the closing table.
    private List<String> table(int status, String command) throws Exception {
        return clone.run(status, command).stream().dropWhile(line -> !line.startsWith("step ")).skip(1)
                .map(row -> String.join(" ", List.of(row.split(" +")).subList(0, 2))).toList();
    }
}
