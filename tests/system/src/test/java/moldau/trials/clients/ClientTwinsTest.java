package moldau.trials.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.trials.kit.TestNode;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs [RandomCalls] with Apache Kafka's clients and with ours on one node, and compares what they saw.
///
/// `-Dtwins.seeds=N` runs so many seeds, from `-Dtwins.from=SEED` on, and `-Dtwins.only=SEED,SEED` runs these.
@Tag("long")
@Tag("slow")
@Tag("libraries")
class ClientTwinsTest {
    private static final List<Long> SEEDS = seeds();
    /// Most of a run is spent waiting for heartbeats.
    private static final int SEEDS_AT_ONCE = 8;
    private static final int POLL_INTERVAL_MS = 4_000;
    private static final int APACHE_RUNS_MAX = 4;
    private static final int LINES_SHOWN = 14;
    private static final Map<String, String> NODE = Map.of("group.initial.rebalance.delay.ms", "0",
            "group.consumer.heartbeat.interval.ms", "100", "group.consumer.min.heartbeat.interval.ms", "100",
            "group.consumer.assignment.interval.ms", "0", "transaction.state.log.num.partitions", "3",
            "auto.create.topics.enable", "false", "moldau.loops", "2");

    private final ExecutorService sides = Executors.newCachedThreadPool();
    private final AtomicInteger names = new AtomicInteger();
    private final AtomicInteger compared = new AtomicInteger();
    private final Set<Long> raced = new ConcurrentSkipListSet<>();
    private BiFunction<TwinStage, Long, List<String>> twin;
    private Admin admin;
    private ClusterAdmin wire;

    private static List<Long> seeds() {
        String only = System.getProperty("twins.only");
        if (only != null) return Stream.of(only.split(",")).map(Long::decode).toList();
        long from = Long.getLong("twins.from", 1);
        return LongStream.range(from, from + Integer.getInteger("twins.seeds", 8)).boxed().toList();
    }

    @Test
    void theManualHasEveryDifferenceThatIsExcused() throws IOException {
        String page = Files.readString(Path.of("../../docs/reference/differences.md"));
        for (var each : ListedDifference.ALL) assertTrue(page.contains("| " + each.situation()), each.situation());
    }

    @Test
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    @SuppressWarnings("unchecked")
    void bothClientsSeeTheSame(@TempDir Path dir) throws Exception {
        twin = Migrated.of(BiFunction.class, RandomCalls.class, dir.resolve("twin"),
                CallLog.class, TwinGroup.class, TwinConsumer.class, TwinProducer.class);
        var failed = new ArrayList<Long>();
        try (var node = TestNode.alone(dir.resolve("node"), NODE);
                var apaches = Admin.create(Map.of("bootstrap.servers", node.bootstrap(), "retry.backoff.ms", 10));
                var ours = ClusterAdmin.open(Map.of("bootstrap.servers", node.bootstrap()));
                sides; var seeds = Executors.newFixedThreadPool(SEEDS_AT_ONCE)) {
            admin = apaches;
            wire = ours;
            admin.createTopics(List.of(new NewTopic(TwinStage.PROBE, 1, (short) 1))).all().get();
            var all = new ArrayList<Callable<Boolean>>();
            for (long seed : SEEDS) all.add(() -> agree(seed));
            List<Future<Boolean>> results = seeds.invokeAll(all);
            for (int i = 0; i < SEEDS.size(); i++) if (!results.get(i).get()) failed.add(SEEDS.get(i));
        }
        System.out.printf("%d seeds from %d: %d differ, %d results agree; Apache's own runs differ in seeds %s%n",
                SEEDS.size(), SEEDS.getFirst(), failed.size(), compared.get(), raced);
        assertEquals(List.of(), failed, "seeds that differ; repeat them with -Dtwins.only=SEED,SEED");
    }

    /// Apache's clients have races of their own, such as a second rebalance for a new pattern. So their side may be run
    /// again, and what ours saw in its one run must be all that they saw in one of theirs.
    ///
    /// Our side is run again only if its consumer has measured that it came near its poll interval unasked.
    private boolean agree(long seed) throws InterruptedException, ExecutionException {
        Future<List<String>> later = sides.submit(() -> Migrated.run(twin, () -> runInTime(twin, seed)));
        List<String> apaches = runInTime(new RandomCalls(), seed);
        List<String> ours = later.get();
        for (int runs = 1;; runs++) {
            int same = countSame(apaches, ours);
            if (same == apaches.size() && same == ours.size()) {
                compared.addAndGet(same);
                if (runs > 1) raced.add(seed);
                return true;
            }
            if (runs == APACHE_RUNS_MAX) {
                System.out.println(report(seed, apaches, ours, same));
                return false;
            }
            apaches = runInTime(new RandomCalls(), seed);
        }
    }

    private List<String> runInTime(BiFunction<TwinStage, Long, List<String>> program, long seed) {
        for (int intervalMs = POLL_INTERVAL_MS;; intervalMs *= 2) {
            try (var stage = new TwinStage(admin, wire.links(), "run" + names.incrementAndGet() + "x", intervalMs)) {
                List<String> seen = program.apply(stage, seed);
                if (!stage.hasStalled() || intervalMs >= 8 * POLL_INTERVAL_MS) return seen;
            }
        }
    }

    private static int countSame(List<String> apaches, List<String> ours) {
        int same = 0;
        while (same < Math.min(apaches.size(), ours.size()) && agree(apaches.get(same), ours.get(same))) same++;
        return same;
    }

    private static boolean agree(String apaches, String ours) {
        if (ours.startsWith("the program failed")) return false;
        return apaches.equals(ours)
                || ListedDifference.ALL.stream().anyMatch(each -> each.explains().test(apaches, ours));
    }

    private static String report(long seed, List<String> apaches, List<String> ours, int same) {
        var lines = new ArrayList<>(List.of("Seed " + seed + " differs in result " + same + ":"));
        for (int i = 0; i < same; i++) if (i < 2 || i >= same - LINES_SHOWN) lines.add("          " + ours.get(i));
        lines.add("  Apache: " + (same < apaches.size() ? apaches.get(same) : "nothing more"));
        lines.add("  Moldau: " + (same < ours.size() ? ours.get(same) : "nothing more"));
        return String.join("\n", lines);
    }
}
