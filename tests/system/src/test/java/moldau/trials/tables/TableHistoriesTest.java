package moldau.trials.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import moldau.broker.metadata.Format;
import moldau.trials.kit.Await;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.NodeProcess;
import moldau.trials.kit.TestNode;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Two writers compete for four tables, and are killed and paused, while producers commit and abort records, change
/// their schemas and send what does not fit. PyIceberg compares every row with a model, halfway and at the end. Each
/// file that a snapshot names must be there, and in the end no other.
///
/// `-Dseed=N` repeats the records and the faults, though not their timing. `-Dtables.steps=N` makes a longer history.
@Tag("long")
@Tag("services")
class TableHistoriesTest {
    private static final int STEPS = Integer.getInteger("tables.steps", 16);
    /// The failures that the other writer causes are not worth a word. MinIO hangs up after it has refused a write.
    private static final String EXPECTED_WARNING =
            "warning: .*a planted failure.*|note: Waiting for the object store.*";

    private final long seed = Long.getLong("seed", System.nanoTime());
    private final List<Program> started = new ArrayList<>();
    private final List<Program> writers = new ArrayList<>();
    private String runOptions = "";

    @TempDir
    Path home;

    @BeforeAll
    static void needsPyIceberg() {
        Place.python();
    }

    @Test
    void inADirectory() throws Exception {
        try (TestNode node = TestNode.alone(home, Map.of()); Place place = Place.directory(home)) {
            run(node.bootstrap(), node.bootstrap(), place);
        }
    }

    @Test
    @Tag("slow")
    void inABucket() throws Exception {
        try (Place place = Place.minio(home); TestNode node = TestNode.alone(home, Map.of())) {
            run(node.bootstrap(), node.bootstrap(), place);
        }
    }

    @Test
    @Tag("slow")
    void inACatalogAndFromApacheKafka() throws Exception {
        int[] ports = {FreePort.next(), FreePort.next()};
        Map<String, String> settings = Map.of("controller.quorum.voters", "1@127.0.0.1:" + ports[1],
                "offsets.topic.replication.factor", "1", "transaction.state.log.replication.factor", "1",
                "transaction.state.log.min.isr", "1", "transaction.state.log.num.partitions", "1");
        String registryUrl = "http://127.0.0.1:" + FreePort.next();
        runOptions = " --registry " + registryUrl;
        try (NodeProcess apache = NodeProcess.both(NodeProcess.Make.APACHE, 1, ports, home.resolve("apache"),
                Format.Quorum.None.FIXED, settings).start(); Place place = Place.catalog(home, seed);
                var registry = NodeProcess.in(home.resolve("registry")).start("moldau.http.listeners=" + registryUrl)) {
            run(apache.bootstrap(), registry.bootstrap(), place);
        }
    }

    private void run(String brokers, String registryBrokers, Place place) {
        try (var traffic = new Traffic(brokers, registryBrokers, seed)) {
            live(brokers, place, traffic);
            System.out.println("-Dseed=" + seed + ": " + started.size() + " writers, " + lines(" from ") + " reports, "
                    + lines("committed first") + " lost races, " + lines("merged") + " merges, " + lines("warning")
                    + " warnings, records: " + traffic.topics.stream().map(TopicHistory::records).toList());
        } catch (Exception | AssertionError e) {
            started.forEach(System.out::println);
            throw new AssertionError("with -Dseed=" + seed + ": " + e.getMessage(), e);
        }
    }

    private void live(String brokers, Place place, Traffic traffic) throws Exception {
        // Later writers take each table's mode from the table, and race to create the others.
        start(place, brokers, "run --mode latest --until-caught-up " + traffic.topics.stream()
                .filter(each -> each.isLatest).map(each -> each.topic).collect(Collectors.joining(" "))).endsWith(0);
        String command = "run --interval 200ms --keep-snapshots 6s -X max.poll.records=50 "
                + String.join(" ", traffic.names());
        writers.addAll(List.of(start(place, brokers, command), start(place, brokers, command)));
        for (String each : traffic.names()) writers.getFirst().prints(each + ": the table is");
        var random = new Random(~seed);
        Program paused = null;
        for (int step = 1; step <= STEPS; step++) {
            await(traffic, traffic.step());
            // The faults fall into the rounds of the other tables, and into merges and sweeps.
            Thread.sleep(random.nextInt(200));
            int victim = random.nextInt(writers.size());
            int fault = random.nextInt(4);
            if (step == STEPS / 2) checkHalfway(place, traffic, paused);
            if (fault == 0) {
                writers.get(victim).assertRunning();
                writers.get(victim).close();
                if (writers.set(victim, start(place, brokers, command)) == paused) paused = null;
            } else if (fault == 1 || fault == 2 && paused == null) {
                if (paused != null) paused.signal("CONT");
                paused = paused == null ? writers.get(victim) : null;
                if (paused != null) paused.signal("STOP");
            }
        }
        if (paused != null) paused.signal("CONT");
        // A writer that has only just started may not have cleared the work folder of a killed one.
        for (Program each : writers) each.prints("the table is");
        for (RecordMetadata each : traffic.finish()) await(traffic, each);
        checkEnd(place, traffic);
    }

    private Program start(Place place, String brokers, String command) {
        started.add(place.table(brokers, command + runOptions));
        return started.getLast();
    }

    private void await(Traffic traffic, RecordMetadata record) {
        Await.despiteRefusals("the row of " + record, () -> {
            writers.forEach(Program::assertRunning);
            assertEquals(0, lines("TABLE_STOPPED"), "a table has stopped");
            return traffic.isInTable(record);
        });
    }

    /// A later record would hide a wrong row of a key, and a later merge a missing file.
    private void checkHalfway(Place place, Traffic traffic, Program paused) {
        writers.forEach(each -> each.signal("STOP"));
        Map<?, ?> tables = place.read(traffic.names(), false);
        for (TopicHistory each : traffic.topics) each.check((Map<?, ?>) tables.get(each.topic));
        for (Program each : writers) if (each != paused) each.signal("CONT");
    }

    private void checkEnd(Place place, Traffic traffic) throws Exception {
        Map<?, ?> tables = place.read(traffic.names(), true);
        for (TopicHistory each : traffic.topics) {
            assertEquals(each.records(), each.check((Map<?, ?>) tables.get(each.topic)), each.topic);
        }
        for (Program each : writers) each.signal("TERM");
        for (Program each : writers) each.endsWith(0);
        assertEquals(List.of(), started.stream().flatMap(each -> each.err().lines())
                .filter(line -> !line.matches(EXPECTED_WARNING)).toList());
        assertTrue(lines("merged") > 0, "no files were merged");
        try (Stream<Path> files = Files.list(home)) {
            assertEquals(List.of(), files.filter(each -> Files.exists(each.resolve("lock"))).toList(), "work folders");
        }
    }

    private long lines(String text) {
        return started.stream().flatMap(each -> each.toString().lines()).filter(line -> line.contains(text)).count();
    }
}
