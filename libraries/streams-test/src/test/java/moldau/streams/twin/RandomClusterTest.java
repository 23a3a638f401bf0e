package moldau.streams.twin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import moldau.base.os.OsWorld;
import moldau.broker.Node;
import moldau.broker.config.NodeSettings;
import moldau.streams.Topology;
import moldau.streams.errors.MissingSourceTopicException;
import moldau.streams.processor.TaskId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Random programs on a node, with internal topics and three instances that restart, write what Apache Kafka Streams
/// does: results, repartition topics and changelogs, with their partitions, times and headers.
///
/// In which order a task takes records of different topics, and when it commits and moves, is a matter of timing. So
/// that is noted ([TaskHistory]), and Apache's task is taken through the same ([ApacheTasks]). Each fourth program has
/// a join by foreign key, whose sub-topologies write to each other, and each tenth loses a source topic in the end.
///
/// `-Dstreams.programs=500` tries more of them, `-Dstreams.from=77` begins elsewhere.
@Tag("long")
@Tag("slow")
@Tag("libraries")
class RandomClusterTest {
    private static final int PROGRAMS = Integer.getInteger("streams.programs", 20);
    private static final int FROM = Integer.getInteger("streams.from", 0);
    /// Programs mostly wait for their groups, so several run at once, each on a node of its own.
    private static final int NODES = Math.min(PROGRAMS, Integer.getInteger("streams.nodes", 3));
    private static final int ATTEMPTS = 4;

    private final BiFunction<Long, Properties, List<Object>> twin =
            Twin.of(RandomProgram.class, RandomTopology.class, Remembering.class);
    private final AtomicInteger next = new AtomicInteger(FROM);
    private final Map<Integer, Throwable> differing = new ConcurrentHashMap<>();
    private final LongAdder recordsCompared = new LongAdder();
    private final LongAdder runAgain = new LongAdder();
    private final LongAdder failingInBoth = new LongAdder();

    @TempDir
    Path home;

    RandomClusterTest() throws Exception {}

    @Test
    void randomProgramsOnANodeWriteWhatApachesDo() {
        IntStream.range(0, NODES).mapToObj(node -> CompletableFuture.runAsync(
                () -> runOn(home.resolve("node-" + node)), work -> new Thread(work).start()))
                .toList().forEach(CompletableFuture::join);
        System.out.println(PROGRAMS + " programs, " + recordsCompared + " records compared, " + failingInBoth
                + " programs fail with both libraries, " + runAgain + " were run again");
        if (differing.isEmpty()) return;
        Set<Integer> numbers = new TreeSet<>(differing.keySet());
        throw new AssertionError("these programs differ: " + numbers, differing.get(numbers.iterator().next()));
    }

    static Node start(OsWorld world, Path directory) {
        return start(world, directory, Map.of());
    }

    static Node start(OsWorld world, Path directory, Map<String, String> more) {
        Map<String, String> all = new HashMap<>(more);
        all.putAll(Map.of(
                "listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
                "log.dirs", directory.resolve("data").toString(), "moldau.durability", "replicated",
                "offsets.topic.num.partitions", "1", "transaction.state.log.num.partitions", "1",
                "auto.create.topics.enable", "false", "group.initial.rebalance.delay.ms", "0"));
        return Node.start(world, ((NodeSettings.Read.Good) NodeSettings.development(all)).node(), "");
    }

    static String address(Node node) {
        return node.listeners().stream().filter(each -> !each.controller()).findFirst().orElseThrow()
                .bound().toString();
    }

    private void runOn(Path directory) {
        try (OsWorld world = new OsWorld(OsWorld.Options.standard().withLoops(1))) {
            Node node = start(world, directory);
            String address = address(node);
            for (int number = next.getAndIncrement(); number < FROM + PROGRAMS; number = next.getAndIncrement()) {
                try {
                    int attempt = 0;
                    while (!compare(number, attempt, address, directory.resolve(number + "-" + attempt))) {
                        assertTrue(++attempt < ATTEMPTS, "records are processed twice each time");
                        runAgain.increment();
                    }
                } catch (Exception | AssertionError difference) {
                    System.out.print("program " + number + " differs: ");
                    difference.printStackTrace(System.out);
                    differing.put(number, difference);
                }
            }
            node.stop();
        }
    }

    /// @return false if a record was processed twice, as it may be without exactly-once when rebalances follow
    ///     each other so closely that a commit is refused
    private boolean compare(int number, int attempt, String address, Path directory) throws Exception {
        Random random = new Random(number * 0x9E3779B97F4A7C15L);
        Properties settings = settings("app" + number + "." + attempt, directory, random.nextInt(3) == 0);
        long seed = seed(random, settings, number % 4 == 0 ? "foreign key" : "");
        List<Object> program = new RandomProgram().apply(seed, settings);
        String text = (String) program.get(2);
        if (random.nextBoolean()) settings.remove("max.task.idle.ms");
        // Of a punctuation nobody can tell whether its transaction was aborted.
        boolean mayCrash = !text.contains("process");
        try (ClusterRun run = new ClusterRun(
                address, directory, random, settings, its -> (Topology) twin.apply(seed, its).getFirst(), mayCrash)) {
            run.run((Integer) program.get(1));
            if (run.history().hasRepeats()) return false;
            Throwable failure = run.failure();
            Map<String, List<SortedMap<Long, TopicRecord>>> topics = run.read();
            settings.put("max.task.idle.ms", "-1");
            try (ApacheTasks apache = new ApacheTasks(seed, settings, topics)) {
                if (failure == null) compare(apache, run.history(), topics, text);
                else mustFailAlike(apache, run.history(), topics, failure);
            }
            if (failure == null && number % 10 == 1) {
                assertInstanceOf(MissingSourceTopicException.class, run.deleteSource());
            }
            return true;
        }
    }

    private static Properties settings(String id, Path directory, boolean isOptimized) {
        String text = "org.apache.kafka.common.serialization.Serdes$StringSerde";
        Properties settings = new Properties();
        settings.putAll(Map.of("application.id", id, "bootstrap.servers", "none:1",
                "default.key.serde", text, "default.value.serde", text, "max.task.idle.ms", "-1",
                "state.dir", directory.resolve("apache").toString(), "statestore.cache.max.bytes", "0",
                "topology.optimization", isOptimized ? "all" : "none"));
        // Results of closed windows are looked for with each record, rather than once a second.
        settings.put("__emit.interval.ms.kstreams.outer.join.spurious.results.fix__", 0L);
        settings.put("__emit.interval.ms.kstreams.windowed.aggregation__", 0L);
        return settings;
    }

    /// The next one whose program has such a step, and which Apache's library builds.
    private static long seed(Random random, Properties settings, String step) {
        while (true) {
            long seed = random.nextLong();
            try {
                String text = new RandomProgram().apply(seed, settings).get(2).toString();
                // Once restored, Apache's join with a grace period never gives out the records that waited, and
                // lets none wait any more. Ours does both.
                boolean hasGrace = text.contains("with a versioned table") && text.contains("\njoin with table");
                if (text.contains(step) && !hasGrace) return seed;
            } catch (RuntimeException refused) {
                // That both libraries refuse the same programs is for RandomRunTest to show.
            }
        }
    }

    private void compare(ApacheTasks apache, TaskHistory history,
            Map<String, List<SortedMap<Long, TopicRecord>>> topics, String text) throws Exception {
        for (Set<String> joined : apache.joinedTopics()) {
            assertEquals(1, joined.stream().map(each -> topics.get(each).size()).distinct().count(), "" + joined);
        }
        List<TopicRecord> ours = new ArrayList<>();
        topics.forEach((topic, partitions) -> {
            if (topic.length() > 1) partitions.forEach(each -> ours.addAll(each.values()));
        });
        List<TopicRecord> apaches = new ArrayList<>();
        List<List<TopicRecord>> byTask = new ArrayList<>();
        for (var sub : apache.sources().entrySet()) {
            int tasks = sub.getValue().stream().mapToInt(each -> topics.get(each).size()).max().orElseThrow();
            for (int partition = 0; partition < tasks; partition++) {
                TaskId task = new TaskId(sub.getKey(), partition);
                List<TaskHistory.Taken> taken = history.byTask().getOrDefault(task, List.of());
                for (String topic : sub.getValue()) {
                    List<Long> all = List.copyOf(topics.get(topic).get(partition).keySet());
                    List<Long> processed = taken.stream().filter(each -> each.topic().equals(topic))
                            .map(TaskHistory.Taken::offset).toList();
                    // A task that starts as the instances end is punctuated, and may write what nobody reads.
                    boolean mayBeCut = text.contains("process") && !ClusterRun.INPUTS.contains(topic);
                    assertEquals(mayBeCut ? all.subList(0, processed.size()) : all, processed,
                            "the offsets of " + topic + " that task " + task + " has processed");
                }
                byTask.add(apache.run(sub.getKey(), partition, taken));
                apaches.addAll(byTask.getLast());
            }
        }
        // The other twins compare this changelog, by way of Versions.
        Predicate<TopicRecord> isOfVersions = each -> each.topic().endsWith(RandomTopology.VERSIONS_CHANGELOG);
        ours.removeIf(isOfVersions);
        apaches.removeIf(isOfVersions);
        byTask.forEach(each -> each.removeIf(isOfVersions));
        mustBeEqual(compared(apaches), compared(ours), () -> text + "\n" + history.byTask() + "\n" + topics);
        for (List<TopicRecord> each : byTask) mustBeInOrder(each, ours);
        recordsCompared.add(ours.size());
    }

    private static List<String> compared(List<TopicRecord> records) {
        return records.stream().map(TopicRecord::compared).toList();
    }

    private static void mustBeEqual(List<String> apaches, List<String> ours, Supplier<String> run) {
        List<String> missing = new ArrayList<>(apaches);
        ours.forEach(missing::remove);
        List<String> extra = new ArrayList<>(ours);
        apaches.forEach(extra::remove);
        assertTrue(missing.isEmpty() && extra.isEmpty(), () -> "only Apache's:\n"
                + String.join("\n", missing) + "\nonly ours:\n" + String.join("\n", extra)
                + "\nof " + run.get());
    }

    /// Several tasks may write to a partition. The records of each are there in the order in which it wrote them.
    private static void mustBeInOrder(List<TopicRecord> ofTask, List<TopicRecord> ours) {
        Map<String, List<String>> left = ours.stream().collect(Collectors.groupingBy(
                each -> each.topic() + each.partition(),
                        Collectors.mapping(TopicRecord::compared, Collectors.toList())));
        for (TopicRecord each : ofTask) {
            if (each.key() == null || each.isOfBuffer()) continue;
            List<String> partition = left.get(each.topic() + each.partition());
            int index = partition.indexOf(each.compared());
            assertTrue(index >= 0, () -> each + " is out of order");
            partition.subList(0, index + 1).clear();
        }
    }

    /// Some programs throw for some records, such as a fold of a table for a value that it has made null itself. Then
    /// Apache's task has to throw the same for one of the records that were next.
    private void mustFailAlike(ApacheTasks apache, TaskHistory history,
            Map<String, List<SortedMap<Long, TopicRecord>>> topics, Throwable failure) {
        for (var task : history.byTask().entrySet()) {
            int partition = task.getKey().partition();
            for (String topic : apache.sources().get(task.getKey().subtopology())) {
                List<TaskHistory.Taken> taken = new ArrayList<>(task.getValue());
                topics.get(topic).get(partition).keySet().stream().map(each -> new TaskHistory.Taken(topic, each))
                        .filter(each -> !taken.contains(each)).findFirst().ifPresent(taken::add);
                try {
                    apache.run(task.getKey().subtopology(), partition, taken);
                } catch (Exception thrown) {
                    if (!rootName(thrown).equals(rootName(failure))) continue;
                    failingInBoth.increment();
                    return;
                }
            }
        }
        throw new AssertionError("only ours fails: " + failure, failure);
    }

    private static String rootName(Throwable thrown) {
        return thrown.getCause() == null ? thrown.getClass().getSimpleName() : rootName(thrown.getCause());
    }
}
