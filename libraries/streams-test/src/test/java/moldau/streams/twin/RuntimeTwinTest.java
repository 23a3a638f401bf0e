package moldau.streams.twin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import moldau.base.os.FileTree;
import moldau.base.os.OsWorld;
import moldau.broker.Node;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The same application runs on one node with Apache Kafka Streams and with our library, with real threads, commits and
/// restores. Both must commit the same results, and ours must stay within bounds of open files and memory.
///
/// `-Dstreams.seeds=300 -Dstreams.from=7` runs more seeds, and `-Dstreams.only=5,8` repeats some.
@Tag("long")
@Tag("slow")
@Tag("libraries")
@Tag("moldau.streams.engine.run")
class RuntimeTwinTest {
    private static final int SEEDS = Integer.getInteger("streams.seeds", 6);
    private static final long FROM = Long.getLong("streams.from", 0);
    private static final String ONLY = System.getProperty("streams.only", "");
    /// Applications mostly wait for their groups and commits.
    private static final int AT_ONCE = Integer.getInteger("streams.at.once", 6);
    private static final int ATTEMPTS = 5;
    private static final int FILES_OF_DATABASE = 20;
    /// A cache takes an entry before it makes room for it.
    private static final int ENTRIES_BYTES = 1_000;

    private final RuntimeLibrary apache = new RuntimeProgram();
    private final RuntimeLibrary moldau = Twin.of(RuntimeProgram.class, RuntimeTopology.class);
    private final Map<Long, Throwable> differing = new ConcurrentSkipListMap<>();
    private final Map<String, WeakReference<RuntimeWitness>> witnesses = new ConcurrentSkipListMap<>();
    private final LongAdder resultsCompared = new LongAdder();
    private final LongAdder runAgain = new LongAdder();

    @TempDir
    Path home;

    private record Outcome(RuntimeResults results, int databasesMax, int openFilesMax, Map<String, Long> memoryMax) {}

    RuntimeTwinTest() throws Exception {}

    @Test
    void applicationsCommitTheResultsThatApachesLibraryDoes() throws InterruptedException {
        List<Long> seeds = ONLY.isEmpty() ? LongStream.range(FROM, FROM + SEEDS).boxed().toList()
                : Stream.of(ONLY.split(",")).map(Long::valueOf).toList();
        try (OsWorld world = new OsWorld(OsWorld.Options.standard().withLoops(1))) {
            Node node = RandomClusterTest.start(world, home, Map.of("group.streams.initial.rebalance.delay.ms", "0",
                    "group.streams.min.heartbeat.interval.ms", "200", "group.streams.heartbeat.interval.ms", "200",
                    "group.streams.assignment.interval.ms", "0", "log.segment.delete.delay.ms", "0"));
            try (ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE)) {
                for (long seed : seeds) threads.execute(() -> compare(seed, RandomClusterTest.address(node)));
            }
            node.stop();
        }
        System.out.println(seeds.size() + " seeds from " + seeds.getFirst() + ": " + resultsCompared
                + " results compared, " + runAgain + " runs repeated, " + differing.size() + " seeds differ");
        if (!differing.isEmpty()) {
            throw new AssertionError("These seeds differ: -Dstreams.only="
                    + String.join(",", differing.keySet().stream().map(String::valueOf).toList()),
                    differing.values().iterator().next());
        }
        mustHaveReleasedMemory();
    }

    private void compare(long seed, String address) {
        RuntimePlan plan = new RuntimePlan(seed);
        try {
            Outcome ours = run(plan, moldau, "moldau" + seed, address);
            Outcome theirs = run(plan, apache, "apache" + seed, address);
            ours.results.mustAgreeWith(theirs.results);
            mustBeWithinBounds(plan, ours, theirs);
            resultsCompared.add(ours.results.count());
            System.out.println("Seed " + seed + " agrees");
        } catch (Throwable difference) {
            differing.put(seed, difference);
            synchronized (System.out) {
                System.out.println("Seed " + seed + " differs: " + plan);
                difference.printStackTrace(System.out);
            }
        }
    }

    /// A segment that has expired stays open until the next commit, and a task that moves is open on several instances.
    private static void mustBeWithinBounds(RuntimePlan plan, Outcome ours, Outcome theirs) {
        assertTrue(ours.databasesMax <= (plan.isMoving ? 4 : 2) * theirs.databasesMax + 2,
                ours.databasesMax + " open databases, and Apache's library had " + theirs.databasesMax);
        assertTrue(ours.openFilesMax <= FILES_OF_DATABASE * (ours.databasesMax + 1),
                ours.openFilesMax + " open files of " + ours.databasesMax + " databases");
        assertTrue(ours.memoryMax.getOrDefault("cache-bytes", 0L) <= plan.cacheBytes + ENTRIES_BYTES,
                "caches are too large: " + ours.memoryMax);
    }

    /// The settings, topologies and stores of an instance all refer to its witness.
    private void mustHaveReleasedMemory() throws InterruptedException {
        for (int attempt = 0; attempt < 100 && !witnesses.isEmpty(); attempt++) {
            System.gc();
            witnesses.values().removeIf(each -> each.get() == null);
            if (!witnesses.isEmpty()) Thread.sleep(100);
        }
        assertEquals(Set.of(), witnesses.keySet(), "applications that stay on the heap after close()");
    }

    /// Under at-least-once a record may be processed twice if its task moves. Such a run says nothing, and is repeated.
    private Outcome run(RuntimePlan plan, RuntimeLibrary library, String name, String address) throws Exception {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            String id = name + "x" + attempt;
            try (RuntimeRun run = new RuntimeRun(plan, library, id, address, home.toRealPath().resolve(id))) {
                RuntimeResults results = run.run();
                if (library == moldau) {
                    witnesses.put(id, new WeakReference<>(run.witness));
                    assertEquals(0, run.witness.databases.get(), "databases that stay open");
                    assertEquals(0, run.openFiles(), "files that stay open");
                }
                assertFalse(run.witness.hasRepeats && !plan.isMoving, id + " has processed a record twice");
                if (plan.isExactlyOnce || !run.witness.hasRepeats) {
                    return new Outcome(results, run.witness.databasesMax.get(), run.openFilesMax, run.memoryMax);
                }
                runAgain.increment();
            } finally {
                FileTree.delete(home.resolve(id));
            }
        }
        throw new AssertionError(name + " processes records twice in each of " + ATTEMPTS + " runs");
    }
}
