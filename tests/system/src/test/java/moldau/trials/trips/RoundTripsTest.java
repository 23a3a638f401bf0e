package moldau.trials.trips;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import moldau.client.net.Wait;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs the lines of `commands.txt` against a small cluster, and against one with ten times as many brokers, topics,
/// partitions, groups, users and schemas. No command may need more round trips in a row for the larger one.
@Tag("long")
@Tag("services")
class RoundTripsTest {
    private static final int BROKERS = 2;
    private static final int ITEMS = 3;
    private static final int FACTOR = 10;
    /// Further brokers cost a few handshakes. A loop over the brokers adds 18 trips, and one over other items 27.
    private static final int FURTHER_TRIPS_MAX = 12;
    /// A command that seems to grow is counted again with more patience, so that a busy machine fails nothing.
    private static final List<Duration> QUIET =
            List.of(Duration.ofMillis(10), Duration.ofMillis(80), Duration.ofMillis(300));
    private static final String UNCOUNTED = "uncounted ";
    private static final long TEXT_WAIT_MS = 60_000;

    @TempDir
    Path home;

    private static List<String> lines() throws IOException {
        try (InputStream in = RoundTripsTest.class.getResourceAsStream("commands.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines()
                    .filter(each -> !each.isBlank() && !each.startsWith("#")).toList();
        }
    }

    @Test
    void everyCommandIsCountedOrHasAReason() throws IOException {
        var unknown = new TreeSet<String>();
        for (String command : CommandRun.succeeded(home, "complete", "--", "").lines().toList()) {
            List<String> verbs = CommandRun.succeeded(home, "complete", "--", command, "").lines().toList();
            if (verbs.isEmpty()) unknown.add(command);
            verbs.forEach(verb -> unknown.add(command + " " + verb));
        }
        try (Stream<Path> scripts = Files.list(Path.of("../../bin"))) {
            scripts.map(each -> each.getFileName().toString().replace(".sh", ""))
                    .filter(each -> each.matches("(kafka|connect)-.*")).forEach(unknown::add);
        }
        for (String line : lines()) {
            if (line.startsWith(UNCOUNTED)) unknown.removeAll(Set.of(line.substring(UNCOUNTED.length()).split(", ")));
            else unknown.removeIf(command -> (line + " ").startsWith(command + " "));
        }
        assertEquals(Set.of(), unknown, "Add these commands to commands.txt.");
    }

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void roundTripsDoNotGrowWithTheCluster() throws Exception {
        List<String> commands = lines().stream().filter(each -> !each.startsWith(UNCOUNTED)).toList();
        assertEquals(commands.size(), Set.copyOf(commands).size(), "Each line must stand once.");
        Map<String, LockstepRelay.Count> small = count(1, commands, Set.copyOf(commands), QUIET.getFirst());
        var growing = new LinkedHashMap<String, String>();
        commands.forEach(each -> growing.put(each, ""));
        for (Duration quiet : QUIET) {
            if (growing.isEmpty()) break;
            List<String> needed = commands.subList(0, commands.indexOf(growing.lastEntry().getKey()) + 1);
            count(FACTOR, needed, growing.keySet(), quiet).forEach((command, large) -> {
                int before = small.get(command).trips();
                String text = "%3d -> %3d trips: %s %s".formatted(before, large.trips(), command, large.requests());
                System.out.println(text);
                if (large.trips() <= before + FURTHER_TRIPS_MAX) growing.remove(command);
                else growing.put(command, text);
            });
        }
        assertEquals("", String.join("\n", growing.values()));
    }

    /// Runs the commands in order on new clusters, and returns the counts of some.
    private Map<String, LockstepRelay.Count> count(
            int factor, List<String> commands, Set<String> counted, Duration quiet) throws Exception {
        Path directory = Files.createTempDirectory(home, "clusters");
        var contents = new ClusterContents(directory, ITEMS * factor);
        var counts = new LinkedHashMap<String, LockstepRelay.Count>();
        var failures = new StringJoiner("\n");
        try (var relay = new LockstepRelay(); var cluster = new RelayedCluster(directory.resolve("first"), relay);
                var second = new RelayedCluster(directory.resolve("second"), relay)) {
            cluster.start(BROKERS * factor);
            second.start(1);
            contents.fill(cluster);
            for (String command : commands) {
                String[] parts = command.split(" => ");
                List<String> words = words(parts[0], contents, cluster, second);
                Wait wait = Wait.inRealTime().upTo(TEXT_WAIT_MS).every(500);
                CommandRun run;
                do {
                    cluster.awaitMetadata();
                    relay.begin(counted.contains(command) ? quiet : Duration.ZERO);
                    run = CommandRun.of(directory, contents.each("key#\t{\"n\":#}\n", ""), words);
                } while (parts.length > 1 && !run.text().contains(parts[1]) && wait.again());
                if (counted.contains(command)) counts.put(command, relay.count());
                boolean isRight = parts.length > 1 ? run.text().contains(parts[1]) : run.hasSucceeded();
                if (!isRight || relay.count().trips() == 0) failures.add(command + ": " + run);
            }
        }
        assertEquals("", failures.toString());
        return counts;
    }

    private static List<String> words(
            String command, ClusterContents contents, RelayedCluster cluster, RelayedCluster second) {
        String line = command.contains("--bootstrap-server") ? command : command + " --bootstrap-server FIRST";
        return Stream.of(line.split(" ")).map(word -> word.replace('~', ' ').replace("FIRST", cluster.far)
                .replace("SECOND", second.far).replace("REGISTRY", cluster.farRegistry)
                .replace("COUNT", "" + contents.count()).replace("HOME", contents.home().toString())).toList();
    }
}
