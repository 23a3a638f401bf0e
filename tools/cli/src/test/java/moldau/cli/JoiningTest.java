package moldau.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import moldau.base.failure.Exit;
import moldau.cli.local.NodeFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// `moldau server start --listen` and `--join`: each node a process in a folder of its own, as on
/// machines of their own.
@Timeout(value = 3, unit = TimeUnit.MINUTES)
@Tag("services")
class JoiningTest {
    @TempDir
    Path folder;

    private final List<Process> processes = new ArrayList<>();

    private String start(String name, String... words) throws IOException, InterruptedException {
        Path home = Files.createDirectories(folder.resolve(name));
        var command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow", "-cp", System.getProperty("java.class.path"),
                "moldau.cli.Main", "server", "start"));
        command.addAll(List.of(words));
        // This turns fast failover off, which would fence a node that a busy machine holds up.
        command.addAll(List.of("--set", "broker.session.timeout.ms=6000"));
        File said = home.resolve("said").toFile();
        Process process = new ProcessBuilder(command).directory(home.toFile())
                .redirectErrorStream(true).redirectOutput(said).start();
        processes.add(process);
        while (true) {
            NodeFile file = NodeFile.read(home.resolve("moldau-node/data").toString());
            if (file != null && !file.isStarting() && file.pid() == process.pid()) return file.address();
            assertTrue(process.isAlive(), () -> read(said.toPath()));
            Thread.sleep(20);
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            return e.toString();
        }
    }

    private static String ok(String input, String... words) {
        Said said = Said.of(input, List.of(words));
        assertEquals(Exit.OK, said.exit(), said.err());
        return said.out();
    }

    /// Waits for what a cluster does by itself; during an election it may not answer.
    private static void until(String expected, String... words) throws InterruptedException {
        while (!Said.of("", List.of(words)).out().contains(expected)) Thread.sleep(50);
    }

    @AfterEach
    void end() throws InterruptedException {
        for (Process each : processes) each.destroyForcibly().waitFor();
    }

    @Test
    @Tag("long")
    void threeNodesFindEachOtherByOneAddressAndAnyOfThemMayGo() throws Exception {
        String first = start("a", "--listen", "127.0.0.1");
        ok("", "topic", "create", "events", "-p", "3", "-r", "1", "-b", first);
        ok("one\ntwo\n", "produce", "events", "-b", first);
        start("b", "--join", first);
        until("2 voters", "quorum", "status", "-b", first);
        String third = start("c", "--join", first);
        until("3 voters", "quorum", "status", "-b", third);
        String written = read(folder.resolve("c/moldau-node/server.properties"));
        assertTrue(written.contains("moldau.balance=act\n"));
        assertFalse(written.contains("timeout.ms=1000\n"), "a pause of a second must not end a session");

        String plan = ok("", "balance", "--replicas", "3", "--apply", "--yes", "-b", third);
        assertTrue(plan.startsWith("3 partitions change, 6 replicas are copied\n"), plan);
        until("min.insync.replicas=2", "kafka-configs", "--describe", "--all", "--topic", "events",
                "--bootstrap-server", third);
        assertEquals("created later: 1 partition, 3 replicas\n", ok("", "topic", "create", "later", "-b", first));
        processes.getFirst().destroyForcibly().waitFor();

        assertEquals(2, ok("", "consume", "events", "--from-beginning", "--exit", "-b", third).lines().count());
        until("0 may fail: node 1 is not responding", "quorum", "status", "-b", third);
        until("2 of 3 nodes run", "cluster", "status", "-b", third);
        Said refused = Said.of("", List.of("quorum", "leave", "2", "--yes", "-b", third));
        assertTrue(refused.err().contains("M-2035 NO_MAJORITY"), refused.err());
        assertEquals(first, start("a", "--join", third), "it was made before, and is the same again");
    }

    @Test
    @Tag("long")
    @Tag("slow")
    void aFounderComesBackWithAnEmptiedDiskAndANodeGoesForGood() throws Exception {
        String first = start("a", "--listen", "127.0.0.1");
        String second = start("b", "--join", first);
        until("2 voters", "quorum", "status", "-b", first);
        start("c", "--join", first);
        until("3 voters", "quorum", "status", "-b", second);
        ok("", "topic", "create", "events", "-p", "3", "-r", "2", "-b", second);
        ok("one\ntwo\n", "produce", "events", "-p", "0", "-b", second);

        processes.getFirst().destroyForcibly().waitFor();
        Files.move(folder.resolve("a/moldau-node/data"), folder.resolve("lost"));
        assertThrows(AssertionError.class, () -> start("a", "--listen", "127.0.0.1"), "it must not found another");
        assertTrue(read(folder.resolve("a/said")).contains("M-2036 DATA_GONE"));
        String port = first.split(":")[1];
        assertThrows(AssertionError.class, () -> start("elsewhere", "--listen", "127.0.0.1", "--port", port));
        assertTrue(read(folder.resolve("elsewhere/said")).contains("a cluster already has this address"));
        assertEquals(first, start("a", "--join", second));
        until("; 1 may fail", "quorum", "status", "-b", first);
        until("3 of 3 nodes run; 3 partitions, 0 without a leader, 0 with", "cluster", "status", "-b", first);

        ok("", "quorum", "leave", "3", "--yes", "-b", first);
        assertFalse(read(folder.resolve("c/moldau-node/server.properties")).contains("auto.join"));
        processes.get(2).destroyForcibly().waitFor();
        until("2 of 3 nodes run; 3 partitions, 0 without", "cluster", "status", "-b", first);
        assertTrue(ok("", "broker", "drain", "3", "--yes", "-b", first).contains("unregister --id 3"));
        until("0 with a replica behind", "cluster", "status", "-b", first);
        assertTrue(ok("", "quorum", "status", "-b", first).startsWith("2 voters"));
        assertEquals("one\ntwo\n", ok("", "consume", "events", "--from-beginning", "--exit", "-b", first));
    }

    @Test
    @Tag("long")
    @Tag("slow")
    void aNodeThatHasLostItsWholeDirectoryGetsItsOldPlace() throws Exception {
        String first = start("a", "--listen", "127.0.0.1");
        start("b", "--join", first);
        until("2 voters", "quorum", "status", "-b", first);
        String third = start("c", "--join", first);
        until("3 voters", "quorum", "status", "-b", first);
        processes.getLast().destroyForcibly().waitFor();
        until("2 of 3 nodes run", "cluster", "status", "-b", first);

        start("new", "--join", first, "--port", third.substring(third.indexOf(':') + 1));
        assertTrue(read(folder.resolve("new/said")).contains("node 3 had the address " + third));
        until("; 1 may fail", "quorum", "status", "-b", first);
        until("3 of 3 nodes run", "cluster", "status", "-b", first);
    }

    @Test
    void aSeedThatIsNotThereIsNamed() {
        Said said = Said.of("", List.of("server", "start", "--join", "127.0.0.1:1"));

        assertEquals(Exit.NOT_REACHABLE, said.exit());
        assertTrue(said.err().contains("127.0.0.1:1"), said.err());
        assertTrue(Files.notExists(Path.of("moldau-node")));
    }
}
