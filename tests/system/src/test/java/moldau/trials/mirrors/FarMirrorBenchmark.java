package moldau.trials.mirrors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.TopicSpec;
import moldau.records.json.PlainJson;
import moldau.records.subject.SchemaDefinition;
import moldau.registry.rest.RegistryClient;
import moldau.registry.rest.RemoteRegistry;
import moldau.server.NodeServer;
import moldau.trials.kit.FreePort;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Measures a mirror whose source and registry are in another region, as is the command from both clusters: how far the
/// groups' offsets fall behind, and how long a promotion takes. It runs by `.ci/benchmarks far-mirror`.
class FarMirrorBenchmark {
    private static final Duration ROUND_TRIP = Duration.ofMillis(Integer.getInteger("far.ms", 70));
    /// Each topic has one group.
    private static final int TOPICS = Integer.getInteger("far.topics", 100);
    private static final int PARTITIONS_EACH = 10;
    private static final int SUBJECTS = 5 * TOPICS;
    /// All groups commit once a second for so long, which spans several imports of the schemas.
    private static final int SECONDS = Integer.getInteger("far.seconds", 45);
    private static final List<String> NAMES = IntStream.range(0, TOPICS).mapToObj(i -> "events-" + i).toList();

    @Test
    @Timeout(900)
    void measure(@TempDir Path home) throws Exception {
        int sourcePort = FreePort.next();
        int targetPort = FreePort.next();
        try (var toSource = new FarPort(sourcePort, ROUND_TRIP); var toTarget = new FarPort(targetPort, ROUND_TRIP);
                var nodes = new MirrorNodes()) {
            NodeServer source = start(nodes, home.resolve("source"), sourcePort, toSource);
            NodeServer target = start(nodes, home.resolve("target"), targetPort, toTarget);
            try (var toRegistry = new FarPort(URI.create(source.consoleAddress().orElseThrow()).getPort(), ROUND_TRIP);
                    ClusterAdmin there = ClusterAdmin.open(source.clientSettings());
                    ClusterAdmin here = ClusterAdmin.open(target.clientSettings())) {
                fill(source, there);
                var laptop = new MirrorSide(toTarget.address());
                laptop.moldau("mirror", "create", "dr", "--from", toSource.address(),
                        "--schemas-from", "http://" + toRegistry.address()).orFail();
                MirrorSide.await(() -> "the first copy",
                        () -> lowestOffset(here) == 1 && registry(target).subjects().size() == SUBJECTS);

                System.out.printf("| %d ms, %d partitions, %d groups, %d subjects | seconds |%n|---|---|%n",
                        ROUND_TRIP.toMillis(), TOPICS * PARTITIONS_EACH, TOPICS, SUBJECTS);
                print("the most that an offset is behind", longestDelayNanos(there, here));
                time(laptop, "mirror verify dr");
                time(laptop, "mirror promote dr --skip-records");
                assertEquals(SECONDS, lowestOffset(here));
            }
        }
    }

    private static NodeServer start(MirrorNodes nodes, Path directory, int port, FarPort far) {
        String near = "PLAINTEXT://127.0.0.1:" + FreePort.next();
        return nodes.start(directory, "", Map.of(
                "listeners", near + ",CONTROLLER://127.0.0.1:" + FreePort.next() + ",FAR://127.0.0.1:" + port,
                "advertised.listeners", near + ",FAR://" + far.address(),
                "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,FAR:PLAINTEXT"));
    }

    private static RegistryClient registry(NodeServer of) {
        return new RegistryClient(new RemoteRegistry(of.consoleAddress().orElseThrow()));
    }

    private static void fill(NodeServer source, ClusterAdmin admin) {
        NAMES.forEach(each -> admin.topics().create(new TopicSpec(each, PARTITIONS_EACH, (short) 1, Map.of()), false));
        try (var producer = new MirrorSide(source.bootstrapServers()).producer()) {
            for (String topic : NAMES) {
                for (int i = 0; i < PARTITIONS_EACH * SECONDS; i++) {
                    producer.send(new ProducerRecord<>(topic, i % PARTITIONS_EACH, "key", "value"));
                }
            }
        }
        for (int i = 0; i < SUBJECTS; i++) {
            String text = PlainJson.write(Map.of("type", "record", "name", "Event" + i, "fields", List.of()));
            registry(source).register("events-" + i + "-value",
                    new SchemaDefinition("AVRO", text, List.of(), null, null), false, Map.of());
        }
        commit(admin, 1);
    }

    private static void commit(ClusterAdmin admin, long offset) {
        var offsets = new HashMap<String, Map<TopicPartition, Long>>();
        NAMES.forEach(name -> offsets.put(name, IntStream.range(0, PARTITIONS_EACH).boxed()
                .collect(Collectors.toMap(i -> new TopicPartition(name, i), _ -> offset))));
        admin.groupOffsets().commit(offsets).await().all();
    }

    /// @return 0 while a group lacks an offset
    private static long lowestOffset(ClusterAdmin admin) {
        var all = admin.groupOffsets().committed(NAMES).await().all().values().stream()
                .flatMap(each -> each.values().stream()).mapToLong(each -> each.offset()).summaryStatistics();
        return all.getCount() < TOPICS * PARTITIONS_EACH ? 0 : all.getMin();
    }

    /// Returns the longest time from a commit at the source until all groups are at least so far in the copy.
    private static long longestDelayNanos(ClusterAdmin there, ClusterAdmin here) throws InterruptedException {
        var uncopied = new TreeMap<Long, Long>();
        long beganNanos = System.nanoTime();
        long longest = 0;
        for (long next = 2; next <= SECONDS || !uncopied.isEmpty(); TimeUnit.MILLISECONDS.sleep(200)) {
            if (next <= SECONDS && System.nanoTime() - beganNanos >= TimeUnit.SECONDS.toNanos(next)) {
                uncopied.put(next, System.nanoTime());
                commit(there, next++);
            }
            Map<Long, Long> arrived = uncopied.headMap(lowestOffset(here), true);
            for (long sentNanos : arrived.values()) longest = Math.max(longest, System.nanoTime() - sentNanos);
            arrived.clear();
        }
        return longest;
    }

    private static void time(MirrorSide at, String command) {
        long beganNanos = System.nanoTime();
        String printed = at.moldau(command.split(" ")).orFail();
        print('`' + command + '`', System.nanoTime() - beganNanos);
        assertTrue(printed.contains("agree in all " + TOPICS * PARTITIONS_EACH + " partitions"), printed);
        assertFalse(printed.contains("not compared"), printed);
    }

    private static void print(String what, long nanos) {
        System.out.printf(Locale.ROOT, "| %s | %.1f |%n", what, nanos / 1e9);
    }
}
