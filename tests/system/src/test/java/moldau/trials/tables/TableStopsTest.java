package moldau.trials.tables;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import com.sun.net.httpserver.HttpServer;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import moldau.base.failure.Exit;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.records.json.PlainJson;
import moldau.records.subject.SchemaDefinition;
import moldau.registry.rest.LocalRegistry;
import moldau.registry.rest.RegistryClient;
import moldau.registry.store.SchemaStore;
import moldau.trials.kit.Await;
import moldau.trials.kit.FreePort;
import moldau.trials.kit.TestNode;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a table cannot follow stops only that table, shows in its status, its metrics and its group, and ends with
/// `moldau table resume`.
@Tag("long")
@Tag("services")
class TableStopsTest {
    private static final List<String> TOPICS = List.of("fine", "gap", "reborn");
    private static final String RUN = "run " + String.join(" ", TOPICS);

    private final int metricsPort = FreePort.next();
    private TestNode node;
    private Admin admin;
    private Place place;
    private int lastValue;

    @TempDir
    Path home;

    @BeforeEach
    void start() {
        node = TestNode.alone(home, Map.of());
        admin = Admin.create(Map.of("bootstrap.servers", node.bootstrap()));
        place = Place.directory(home);
    }

    @AfterEach
    void stop() {
        place.close();
        admin.close();
        node.close();
    }

    @Test
    @Tag("slow")
    void eachCauseStopsOneTableUntilItIsResumed() throws Exception {
        Place.python();
        int longs = register("long");
        for (String each : TOPICS) {
            create(each);
            send(each, longs, 2);
        }
        table(RUN + " --until-caught-up").endsWith(Exit.OK);
        send("fine", longs, 1);
        send("gap", longs, 3);
        admin.deleteRecords(Map.of(new TopicPartition("gap", 0), RecordsToDelete.beforeOffset(4))).all().get();

        Program writer = table(RUN + " --interval 200ms --metrics " + metricsPort).prints("reborn: 2 rows");
        admin.deleteTopics(List.of("reborn")).all().get();
        awaitMetric("failing", "reborn", 1);
        create("reborn");
        send("reborn", longs, 3);
        send("fine", longs, 1);

        checkStopped(writer);
        resume(writer);
        checkResumed(writer);
    }

    private void checkStopped(Program writer) throws Exception {
        for (String each : TOPICS) awaitMetric("stopped", each, each.equals("fine") ? 0 : 1);
        awaitMetric("rows", "fine", 4);
        awaitMetric("failing", "reborn", 0);
        awaitMetric("lag", "gap", 3);
        awaitGroup(4, 2, 0);
        Program status = table("status -o json").endsWith(Exit.FAILED);
        assertEquals(List.of("fine caught-up null 4 0", "gap stopped GAP 2 3", "reborn stopped OTHER_TOPIC 2 null"),
                fields(status, "topic", "state", "cause", "rows", "lag"));
        Program once = table(RUN + " --until-caught-up").endsWith(Exit.FAILED).prints("fine: 4 rows");
        for (Program each : List.of(writer, status, once)) {
            each.prints("gap: the offsets 2 to 3 of partition 0 were deleted before the table had them")
                    .prints("`moldau table resume` to go on without these records")
                    .prints("reborn: the topic was created again").prints("`--offsets earliest` if all");
            assertEquals(2, each.err().lines().filter(line -> line.contains("M-2270")).count(), each::toString);
        }
    }

    private void resume(Program writer) {
        table("resume fine").endsWith(Exit.OK).prints("is not stopped");
        table("resume absent").endsWith(Exit.NOT_FOUND).prints("M-2272");
        table("resume gap --offsets earliest").endsWith(Exit.USAGE).prints("twice");
        table("resume reborn").endsWith(Exit.FAILED).prints("--offsets same");
        // The writer's sweeps would compete with these commits.
        writer.signal("STOP");
        for (String each : List.of("gap", "reborn --offsets earliest")) {
            table("resume " + each).endsWith(Exit.OK).prints("accepted: ");
        }
        writer.signal("CONT");
    }

    private void checkResumed(Program writer) throws Exception {
        awaitGroup(4, 5, 3);
        for (String each : TOPICS) {
            awaitMetric("stopped", each, 0);
            awaitMetric("lag", each, 0);
            awaitMetric("errors_total", each, 0);
            if (!each.equals("fine")) writer.prints(each + ": going on");
        }
        Program status = table("status -o json").endsWith(Exit.OK);
        assertEquals(List.of("caught-up 4 0", "caught-up 3 0", "caught-up 5 0"),
                fields(status, "state", "records", "errors"));
        var line = (Map<?, ?>) PlainJson.read(status.out().lines().findFirst().orElseThrow());
        awaitMetric("records_total", "fine", 4);
        awaitMetric("files", "fine", ((Number) line.get("files")).longValue());
        awaitMetric("size_bytes", "fine", ((Number) line.get("bytes")).longValue());
        awaitMetric("last_commit_timestamp_seconds", "fine", ((Number) line.get("lastCommitMs")).longValue() / 1_000);
        Map<?, ?> tables = place.read(TOPICS, false);
        assertEquals(List.of("[1, 14, 2, 7]", "[10, 3, 4]", "[11, 12, 13, 5, 6]"),
                TOPICS.stream().map(each -> values((Map<?, ?>) tables.get(each))).toList());
    }

    @Test
    void aLogThatHasLostRecordsStopsItsTableAlsoOnceItHasGrownAgain() throws Exception {
        Place.python();
        int longs = register("long");
        create("fine");
        send("fine", longs, 2);
        restartAfter("cp -a data saved");
        send("fine", longs, 2);
        table("run fine --until-caught-up").endsWith(Exit.OK);
        restartAfter("rm -r data && mv saved data");
        String loss = "the log of partition 0 has lost the offsets 2 to 3, which the table has";

        table("run fine --until-caught-up").endsWith(Exit.FAILED).prints(loss);
        send("fine", longs, 3);
        table("run fine --until-caught-up").endsWith(Exit.FAILED).prints(loss);
        table("resume fine").endsWith(Exit.OK).prints("accepted: " + loss);
        table("run fine --until-caught-up").endsWith(Exit.OK);

        assertEquals("[1, 2, 3, 4, 5, 6, 7]", values((Map<?, ?>) place.read(List.of("fine"), false).get("fine")));
    }

    @Test
    void aLogThatWasRestoredAndHasGrownPastItsTableIsNoticed() throws Exception {
        Place.python();
        int longs = register("long");
        create("fine");
        send("fine", longs, 2);
        restartAfter("cp -a data saved");
        send("fine", longs, 2);
        table("run fine --until-caught-up").endsWith(Exit.OK);
        restartAfter("rm -r data && mv saved data");
        send("fine", longs, 3);

        table("run fine --until-caught-up").endsWith(Exit.FAILED).prints("has lost the offsets 2 to 3");
        table("resume fine").endsWith(Exit.OK);
        table("run fine --until-caught-up").endsWith(Exit.OK);

        assertEquals("[1, 2, 3, 4, 5, 6, 7]", values((Map<?, ?>) place.read(List.of("fine"), false).get("fine")));
    }

    @Test
    void aTableIsNotCaughtUpWhileATransactionIsOpen() throws Exception {
        int longs = register("long");
        create("fine");
        send("fine", longs, 1);
        try (var producer = Traffic.producer(node.bootstrap(), Map.of("transactional.id", "slow"))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(record("fine", longs)).get();
            send("fine", longs, 1);

            Program writer = table("run fine --until-caught-up")
                    .prints("1 row from 1 record, 0 errors; 2 offsets behind an open transaction");
            assertEquals(List.of("behind 2"), fields(table("status -o json").endsWith(Exit.OK), "state", "lag"));
            producer.commitTransaction();

            writer.endsWith(Exit.OK).prints("3 rows from 3 records, 0 errors; caught up");
        }
    }

    @Test
    void tombstonesThatMayBeGoneAndATopicOfWhichNothingFitsStopTheirTables() throws Exception {
        int longs = register("long");
        admin.createTopics(List.of(new NewTopic("late", 1, (short) 1)
                .configs(Map.of("cleanup.policy", "compact", "delete.retention.ms", "1")))).all().get();
        create("unknown");
        send("late", longs, 1);
        send("unknown", longs + 1, 2);
        String run = "run late unknown --mode latest --until-caught-up";
        table(run).endsWith(Exit.FAILED).prints("late: 1 row").prints("unknown: no record fits so far");
        // The marker of a transaction leaves a hole, as compaction does.
        try (var producer = Traffic.producer(node.bootstrap(), Map.of("transactional.id", "hole"))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(record("late", longs)).get();
            producer.abortTransaction();
        }
        send("late", longs, 1);
        awaitStableEnd("late", 4);

        table(run).endsWith(Exit.FAILED).prints("late: the table has been behind for longer than");
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, "late"), List.of(
                new AlterConfigOp(new ConfigEntry("delete.retention.ms", "3600000"), AlterConfigOp.OpType.SET))))
                .all().get();
        assertEquals(List.of("MISSED_TOMBSTONES 1", "NOTHING_FITS 0"),
                fields(table("status -o json").endsWith(Exit.FAILED), "cause", "rows"));
        for (String each : List.of("late", "unknown")) table("resume " + each).endsWith(Exit.OK);

        table(run).endsWith(Exit.OK).prints("late: 2 rows from 2 records, 0 errors; caught up")
                .prints("unknown: 2 rows from 2 records, 2 errors; caught up");
    }

    private void awaitStableEnd(String topic, long offset) {
        var partition = new TopicPartition(topic, 0);
        Await.equal(offset, () -> admin.listOffsets(Map.of(partition, OffsetSpec.latest()),
                new ListOffsetsOptions(IsolationLevel.READ_COMMITTED)).partitionResult(partition).get().offset());
    }

    private void restartAfter(String commands) {
        node.stop();
        new Program(home, List.of("sh", "-c", commands)).endsWith(0);
        node.start();
    }

    @Test
    void aBucketThatIgnoresTheConditionOfAWriteIsRefused() throws Exception {
        create("fine");
        var writes = new CopyOnWriteArrayList<String>();
        HttpServer bucket = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        bucket.createContext("/", call -> {
            try (call) {
                call.getRequestBody().readAllBytes();
                boolean writesObject = call.getRequestMethod().equals("PUT");
                if (writesObject) {
                    writes.add(call.getRequestURI() + " " + call.getRequestHeaders().getFirst("If-None-Match"));
                }
                call.getResponseHeaders().add("x-amz-request-id", "1");
                call.sendResponseHeaders(writesObject ? 200 : 204, -1);
            }
        });
        bucket.start();
        try (Place careless = Place.bucket(home, "http://127.0.0.1:" + bucket.getAddress().getPort())) {
            careless.table(node.bootstrap(), "run fine").endsWith(Exit.FAILED).prints("M-2271")
                    .prints("If-None-Match").prints("Use a REST catalog");
        } finally {
            bucket.stop(0);
        }

        assertLinesMatch(List.of("/lake/kafka/probe-\\S+ \\*", "/lake/kafka/probe-\\S+ \\*"), writes);
    }

    private Program table(String words) {
        return place.table(node.bootstrap(), words);
    }

    private void create(String topic) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
    }

    private int register(String type) {
        try (var client = ClusterAdmin.open(Map.of("bootstrap.servers", node.bootstrap()))) {
            String schema = """
                    {"type": "record", "name": "R", "fields": [{"name": "n", "type": "%s"}]}""".formatted(type);
            return new RegistryClient(new LocalRegistry(new SchemaStore(() -> client)))
                    .register(type, new SchemaDefinition("AVRO", schema, List.of(), null, null), false, Map.of()).id();
        }
    }

    private void send(String topic, int schema, int count) throws Exception {
        try (Producer<byte[], byte[]> producer = Traffic.producer(node.bootstrap(), Map.of())) {
            for (int left = count; left > 0; left--) producer.send(record(topic, schema)).get();
        }
    }

    /// The keys and the values count up from 1, through all topics.
    private ProducerRecord<byte[], byte[]> record(String topic, int schema) {
        return new ProducerRecord<>(topic, ("" + ++lastValue).getBytes(StandardCharsets.UTF_8),
                ByteBuffer.allocate(6).put((byte) 0).putInt(schema).put((byte) (2 * lastValue)).array());
    }

    private static String values(Map<?, ?> table) {
        return ((List<?>) table.get("rows")).stream().map(row -> ((Map<?, ?>) row).containsKey("_error") ? "error"
                : ((Map<?, ?>) row).get("n").toString().replace("int ", "")).sorted().toList().toString();
    }

    private static List<String> fields(Program status, String... names) {
        return status.out().lines().map(line -> (Map<?, ?>) PlainJson.read(line))
                .map(line -> String.join(" ", Stream.of(names).map(each -> "" + line.get(each)).toList())).toList();
    }

    private void awaitMetric(String name, String topic, long value) {
        Await.equal(List.of((double) value), () -> {
            try (InputStream in = URI.create("http://127.0.0.1:" + metricsPort + "/metrics").toURL().openStream()) {
                return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines()
                        .filter(line -> line.startsWith("moldau_table_" + name + "{")
                                && line.contains("topic=\"" + topic + "\""))
                        .map(line -> Double.valueOf(line.substring(line.lastIndexOf(' ')))).toList();
            }
        });
    }

    /// @param offsets of each topic
    private void awaitGroup(Integer... offsets) {
        Await.equal(Stream.of(offsets).toList(), () -> {
            Map<TopicPartition, OffsetAndMetadata> group =
                    admin.listConsumerGroupOffsets("moldau-tables").partitionsToOffsetAndMetadata().get();
            return TOPICS.stream().map(each -> group.get(new TopicPartition(each, 0)))
                    .map(each -> each == null ? null : (Integer) Math.toIntExact(each.offset())).toList();
        });
    }
}
