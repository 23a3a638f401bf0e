package moldau.trials.threads;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import moldau.client.admin.AdminCallsEnd;
import moldau.client.consumer.WakeupsArrive;
import moldau.client.parallel.HandlersDrain;
import moldau.client.producer.ProducerCloses;
import moldau.streams.engine.run.QueriesMeetMoves;
import moldau.streams.engine.store.ReadsMeetFlushes;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs scenarios with real threads under Fray, which lets one thread run at a time, and draws the next at each lock,
/// volatile field or wait. A scenario is a `Runnable` that starts a few threads with [Together] and asserts.
///
/// `-Dthreads.seed=SEED` draws other schedules, and `-Dthreads.times=N` tries N times as many.
@Tag("long")
@Tag("slow")
@Tag("libraries")
@Timeout(value = 2, unit = TimeUnit.HOURS)
class ThreadOrdersTest {
    private static final String SEED = System.getProperty("threads.seed", "1");
    private static final int TIMES = Integer.getInteger("threads.times", 1);
    private static final int CANNOT_BE_HAD = 3;
    private static final long PATIENCE_MINUTES = 6;

    private static Path fray;

    @TempDir
    private Path home;

    /// @param schedules how often it runs. A scenario that has to start a node or a database first plays many rounds
    ///     in one schedule.
    private record Scenario(Class<? extends Runnable> type, int schedules) {}

    @BeforeAll
    static void install() throws IOException, InterruptedException {
        Process script = new ProcessBuilder("src/test/fray/install", System.getProperty("java.home"))
                .redirectErrorStream(true).start();
        List<String> output = script.inputReader().lines().toList();
        assumeFalse(script.waitFor() == CANNOT_BE_HAD, "Fray cannot be had here: " + output);
        assertEquals(0, script.exitValue(), String.join("\n", output));
        fray = Path.of(output.getLast());
    }

    @Test
    void producer() throws Exception {
        explore(new Scenario(RoomInOrder.class, 1), new Scenario(ProducerCloses.class, 1),
                new Scenario(TransactionCloses.class, 1));
    }

    @Test
    void queries() throws Exception {
        explore(new Scenario(QueriesMeetMoves.class, 120));
    }

    @Test
    void stores() throws Exception {
        explore(new Scenario(ReadsMeetFlushes.class, 1));
    }

    @Test
    void eventLoops() throws Exception {
        explore(new Scenario(BuffersChangeHands.class, 100), new Scenario(LoopsWakeEachOther.class, 5));
    }

    @Test
    void admin() throws Exception {
        explore(new Scenario(AdminCallsEnd.class, 40));
    }

    @Test
    void consumers() throws Exception {
        explore(new Scenario(WakeupsArrive.class, 200), new Scenario(HandlersDrain.class, 100),
                new Scenario(CommitsInOrder.class, 1));
    }

    private void explore(Scenario... scenarios) throws IOException, InterruptedException {
        String classPath = String.join(File.pathSeparator, fray + "/launcher", fray + "/lib/*",
                System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")));
        var command = new ArrayList<>(List.of(fray + "/jdk/bin/java", "-ea", "-Xmx512m", "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1", "-XX:ActiveProcessorCount=1", "--enable-native-access=ALL-UNNAMED",
                "-Djava.io.tmpdir=" + home, "-agentpath:" + fray + "/libjvmti.so",
                "-javaagent:" + fray + "/lib/fray-instrumentation-agent.jar", "-cp", classPath,
                "FrayLauncher", home.resolve("reports").toString(), SEED));
        for (Scenario each : scenarios) command.addAll(List.of(each.type.getName(), "" + each.schedules * TIMES));
        Path log = home.resolve("output");
        Process process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            assertTrue(process.waitFor(PATIENCE_MINUTES * TIMES, TimeUnit.MINUTES), "Fray hangs with seed " + SEED);
            assertEquals(0, process.exitValue(), "with -Dthreads.seed=" + SEED + "\n" + findings(log));
        } finally {
            process.destroyForcibly();
        }
    }

    /// Leaves out Fray's progress reports.
    private static String findings(Path log) throws IOException {
        return Files.readAllLines(log).stream()
                .filter(line -> !line.matches(".*Fray Testing:|Report is available.*|Iterations.*|"))
                .collect(Collectors.joining("\n"));
    }
}
