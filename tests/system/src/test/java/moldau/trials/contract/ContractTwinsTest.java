package moldau.trials.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import moldau.trials.clients.Migrated;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs each seed of a [ContractProgram] with Apache Kafka's library and with ours. Both must see the same, except for
/// what a [ContractDifference] explains.
///
/// `-Dcontract.seeds=N` runs so many seeds, from `-Dcontract.from=SEED` on, and `-Dcontract.only=SEED,SEED` runs these.
@Tag("long")
@Tag("slow")
@Tag("libraries")
@Timeout(value = 2, unit = TimeUnit.HOURS)
class ContractTwinsTest {
    /// Most of a run is spent waiting.
    private static final int SEEDS_AT_ONCE = Integer.getInteger("contract.at.once", 4);
    private static final int APACHE_RUNS_MAX = Integer.getInteger("contract.apache.runs", 3);

    /// The seeds that show each difference.
    private final Map<String, Set<Long>> differences = new ConcurrentSkipListMap<>();
    private final AtomicInteger compared = new AtomicInteger();
    private final AtomicInteger repeated = new AtomicInteger();

    @TempDir
    private Path home;

    @Test
    void theManualListsEveryDifferenceWithItsReason() throws IOException {
        List<String> rows = Files.readAllLines(Path.of("../../docs/reference/differences.md"));
        for (ContractDifference each : ContractDifference.ALL) {
            assertTrue(rows.stream().anyMatch(row -> row.startsWith("| " + each.situation()) && !row.endsWith("| |")),
                    each.situation());
        }
    }

    @Test
    void streams() throws Exception {
        compare(seeds(), new StreamsContract(), SpiedApplication.class, StreamsSpy.class, StreamsStates.class,
                StreamsCallbacks.class, StreamsOutages.class, StreamsSpread.class);
    }

    @Test
    void clients() throws Exception {
        compare(seeds(), new ClientContract(), ClientSpy.class, ClientCall.class);
    }

    /// This program draws nothing, so one seed is enough.
    @Test
    void severalCallers() throws Exception {
        compare(List.of(0L), new SeveralCallers());
    }

    private static List<Long> seeds() {
        String only = System.getProperty("contract.only");
        if (only != null) return Stream.of(only.split(",")).map(Long::valueOf).toList();
        long from = Long.getLong("contract.from", 0);
        return LongStream.range(from, from + Integer.getInteger("contract.seeds", 16)).boxed().toList();
    }

    private void compare(List<Long> seeds, ContractProgram apaches, Class<?>... parts) throws Exception {
        ContractProgram ours = Migrated.of(ContractProgram.class, apaches.getClass(), home.resolve("twin"), parts);
        try (var cluster = new ContractCluster(home); var threads = Executors.newFixedThreadPool(SEEDS_AT_ONCE)) {
            List<Future<Void>> runs =
                    seeds.stream().map(seed -> threads.submit(() -> compare(seed, cluster, apaches, ours))).toList();
            for (Future<Void> each : runs) each.get();
        }
        System.out.printf("%d seeds from %d: %d observations, %d differences; %d runs of Apache's were repeated%n",
                seeds.size(), seeds.getFirst(), compared.get(), differences.size(), repeated.get());
        assertEquals(Map.of(), differences, "differences with their seeds; repeat them with -Dcontract.only=SEED");
    }

    /// Apache's libraries have races of their own, so their side may run again. Ours runs once.
    private Void compare(long seed, ContractCluster cluster, ContractProgram apaches, ContractProgram ours)
            throws InterruptedException {
        ContractRun run = new ContractRun(seed, cluster, home);
        Map<String, String> ourView = run.observe(ours);
        compared.addAndGet(ourView.size());
        List<String> found = List.of();
        for (int runs = 0; runs < APACHE_RUNS_MAX; runs++) {
            if (runs > 0) repeated.incrementAndGet();
            found = unexplained(run.choices(), new ContractRun(seed, cluster, home).observe(apaches), ourView);
            if (found.isEmpty()) return null;
        }
        System.out.println("Seed " + seed + " has " + run.choices());
        found.forEach(each -> System.out.println("Seed " + seed + " differs: " + each));
        for (String each : found) differences.computeIfAbsent(each, _ -> new ConcurrentSkipListSet<>()).add(seed);
        return null;
    }

    private static List<String> unexplained(List<String> choices, Map<String, String> apaches,
            Map<String, String> ours) {
        Set<String> subjects = new TreeSet<>(apaches.keySet());
        subjects.addAll(ours.keySet());
        if (subjects.contains(ContractRun.FAILURE)) subjects = Set.of(ContractRun.FAILURE);
        else subjects.removeIf(each -> Objects.equals(apaches.get(each), ours.get(each)));
        return subjects.stream()
                .map(each -> each + ": " + apaches.getOrDefault(each, "-") + " => " + ours.getOrDefault(each, "-"))
                .filter(line -> ContractDifference.ALL.stream().noneMatch(each -> each.explains(choices, line)))
                .toList();
    }
}
