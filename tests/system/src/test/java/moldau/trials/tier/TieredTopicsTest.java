package moldau.trials.tier;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import static moldau.trials.tier.TierClients.SEGMENT;
import static moldau.trials.tier.TierClients.await;
import static moldau.trials.tier.TierClients.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;

import moldau.trials.kit.TestNode;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;


/// One node whose tier is a folder.
@Tag("long")
class TieredTopicsTest {
    @TempDir
    static Path dir;

    private static Path store;
    private static TestNode node;
    private static TierClients clients;

    @BeforeAll
    static void start() throws Exception {
        store = Files.createDirectory(dir.resolve("store"));
        node = node("first", Map.of());
        clients = new TierClients(node.bootstrap());
    }

    private static TestNode node(String name, Map<String, String> more) {
        var settings = TierClients.settings(Map.of("rsm.config.storage.root", store.toString(),
                "transaction.state.log.num.partitions", "1", "share.coordinator.state.topic.num.partitions", "1",
                "moldau.remote.cache.bytes", "" + (1 << 20)));
        settings.put("moldau.topic.undelete.hours", "0");
        settings.putAll(more);
        return TestNode.alone(dir.resolve(name), settings);
    }

    @AfterAll
    static void stop() {
        clients.close();
        node.close();
    }

    /// The folder of a topic in the tier; null while there is none.
    private static String folder(String topic) throws Exception {
        return folders(topic).stream().findFirst().orElse(null);
    }

    /// Those of all topics that have had this name.
    private static List<String> folders(String topic) throws Exception {
        try (var all = Files.list(store)) {
            return all.map(each -> each.getFileName().toString()).filter(each -> each.startsWith(topic + "-")).toList();
        }
    }

    private static void fill(String topic, String... configs) throws Exception {
        clients.create(topic, configs);
        clients.write(topic, 0, 8 * SEGMENT);
        clients.awaitLocalStart(topic, 5 * SEGMENT);
    }

    @Test
    void aTopicTenTimesItsLocalPartIsReadWhileItIsWrittenAndTheStoreComesAndGoes() throws Exception {
        clients.create("long");
        clients.write("long", 0, 30 * SEGMENT);
        clients.awaitLocalStart("long", 27 * SEGMENT);
        assertEquals(0, clients.offset("long", OffsetSpec.earliest()));
        Path away = Files.move(store, dir.resolve("away"));
        try (var consumer = clients.consumer("long", "read_uncommitted")) {
            try {
                clients.write("long", 30 * SEGMENT, 40 * SEGMENT);
                assertTrue(consumer.poll(Duration.ofMillis(300)).isEmpty());
                assertTrue(clients.offset("long", OffsetSpec.earliestLocal()) < 30 * SEGMENT, "deletions wait");
            } finally {
                Files.move(away, store);
            }
            for (int i = 40 * SEGMENT; i < 50 * SEGMENT; i++) {
                clients.producer.send(new ProducerRecord<>("long", value(i)));
            }
            TierClients.expect(consumer, 0, 50 * SEGMENT);
        }
        clients.awaitLocalStart("long", 47 * SEGMENT);
        await("the last closed segment", () -> clients.offset("long", OffsetSpec.latestTiered()) >= 48 * SEGMENT);
        assertTrue(clients.offset("long", OffsetSpec.earliestPendingUpload()) > 48 * SEGMENT);
    }

    @Test
    void timesAreFoundInTheTierAndOnTheDisk() throws Exception {
        clients.create("times");
        long firstMs = System.currentTimeMillis() - 1_000_000;
        for (int i = 0; i < 8 * SEGMENT; i++) {
            clients.producer.send(new ProducerRecord<>("times", 0, firstMs + 10L * i, null, value(i)));
        }
        clients.awaitLocalStart("times", 5 * SEGMENT);
        clients.producer.flush();
        for (int offset : List.of(0, 1, SEGMENT, 3 * SEGMENT + 17, 8 * SEGMENT - 1)) {
            assertEquals(offset, clients.offset("times", OffsetSpec.forTimestamp(firstMs + 10L * offset - 5)));
        }
        assertEquals(-1, clients.offset("times", OffsetSpec.forTimestamp(firstMs + 80L * SEGMENT)));
    }

    @Test
    void abortedRecordsStayHiddenThoughTheirMarkersLieSegmentsLater() throws Exception {
        clients.create("paid");
        var committed = new ArrayList<String>();
        try (var producer = clients.producer(Map.of("transactional.id", "payer"))) {
            producer.initTransactions();
            for (int round = 0; round < 4; round++) {
                producer.beginTransaction();
                for (int i = 3 * SEGMENT * round; i < 3 * SEGMENT * (round + 1); i++) {
                    producer.send(new ProducerRecord<>("paid", value(i)));
                    if (round % 2 == 0) committed.add(value(i));
                }
                producer.flush();
                if (round % 2 == 0) producer.commitTransaction();
                else producer.abortTransaction();
            }
        }
        // The last marker is on the disk, and most of its transaction is not.
        clients.awaitLocalStart("paid", 10 * SEGMENT);
        assertEquals(committed, clients.read("paid").stream().map(ConsumerRecord::value).toList());
    }

    @Test
    void aShareGroupIsServedFromTheTier() throws Exception {
        fill("jobs");
        clients.admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, "workers"),
                set("share.auto.offset.reset", "by_duration:PT1H"))).all().get();
        var seen = new HashSet<Long>();
        try (var worker = new KafkaShareConsumer<>(Map.of("bootstrap.servers", node.bootstrap(), "group.id", "workers"),
                new StringDeserializer(), new StringDeserializer())) {
            worker.subscribe(List.of("jobs"));
            await("all jobs", () -> {
                for (var each : worker.poll(Duration.ofMillis(100))) {
                    assertEquals(value(each.offset()), each.value());
                    seen.add(each.offset());
                }
                return seen.size() == 8 * SEGMENT;
            });
        }
    }

    @Test
    void deletedRecordsExpiredOnesAndADeletedTopicLeaveTheTier() throws Exception {
        fill("short");
        Path objects = store.resolve(folder("short")).resolve("0");
        clients.admin.deleteRecords(Map.of(new TopicPartition("short", 0), RecordsToDelete.beforeOffset(SEGMENT + 7)))
                .all().get();
        clients.expect("short", SEGMENT + 7, 8 * SEGMENT);
        await("the first segment to go", () -> {
            try (var all = Files.list(objects)) {
                return all.noneMatch(each -> each.getFileName().toString().startsWith("0".repeat(20)));
            }
        });
        clients.alter("short", "retention.bytes", "" + 4 * TierClients.SEGMENT_BYTES);
        await("retention", () -> clients.offset("short", OffsetSpec.earliest()) >= 3 * SEGMENT - 7);
        long start = clients.offset("short", OffsetSpec.earliest());
        assertTrue(start <= 4 * SEGMENT + 7, "what retention.bytes keeps is kept: " + start);
        clients.expect("short", start, 8 * SEGMENT);
        clients.admin.deleteTopics(List.of("short")).all().get();
        await("the topic's objects to go", () -> folder("short") == null);
    }

    @Test
    void theTierIsSwitchedOffOnlyWithItsRecords() throws Exception {
        fill("off");
        refused("remote.log.delete.on.disable", () -> clients.alter("off", "remote.storage.enable", "false"));
        refused("local.retention.bytes", () -> clients.alter("off", "remote.log.copy.disable", "true"));
        clients.alter("off", "remote.log.copy.disable", "true", "local.retention.bytes", "-2");
        clients.write("off", 8 * SEGMENT, 11 * SEGMENT);
        clients.expect("off", 0, 11 * SEGMENT);
        clients.alter("off", "remote.storage.enable", "false", "remote.log.delete.on.disable", "true");
        await("the objects to go", () -> folder("off") == null);
        long start = clients.offset("off", OffsetSpec.earliest());
        assertEquals(clients.offset("off", OffsetSpec.earliestLocal()), start);
        clients.expect("off", start, 11 * SEGMENT);
    }

    @Test
    void settingsThatContradictEachOtherAreRefused() {
        refused("retention.ms", () -> clients.create("bad", "retention.ms", "100", "local.retention.ms", "200"));
        refused("retention.bytes", () -> clients.create("bad", "retention.bytes", "10"));
        refused("remote.copy.lag.ms", () -> clients.create("bad", "local.retention.ms", "5", "remote.copy.lag.ms",
                "6"));
        refused("moldau.remote.compact", () -> clients.create("bad", "cleanup.policy", "compact"));
    }

    private static void refused(String naming, Executable call) {
        Throwable why = assertThrows(ExecutionException.class, call).getCause();
        assertInstanceOf(InvalidConfigurationException.class, why);
        assertTrue(why.getMessage().contains(naming), why.getMessage());
    }

    @Test
    void aCompactedTopicShrinksInTheTierAndSaysTheSame() throws Exception {
        clients.create("table", "cleanup.policy", "compact", "moldau.remote.compact", "true",
                "min.cleanable.dirty.ratio", "0", "delete.retention.ms", "0");
        var table = new HashMap<String, String>();
        for (int i = 0; i < 20 * SEGMENT; i++) {
            // Some keys are written once only, some are deleted early and for good, the others again and again.
            String key = i < 10 ? "rare" + i : i < 15 ? "rare" + (i - 10) : "often" + i % 7;
            String value = i >= 10 && i < 15 ? null : value(i);
            table.compute(key, (_, _) -> value);
            clients.producer.send(new ProducerRecord<>("table", key, value));
        }
        clients.producer.flush();
        await("compaction", () -> {
            List<ConsumerRecord<String, String>> all = clients.read("table");
            var found = new HashMap<String, String>();
            for (var each : all) found.compute(each.key(), (_, _) -> each.value());
            assertEquals(table, found);
            return all.size() < 4 * SEGMENT;
        });
        refused("latest values", () ->
                clients.alter("table", "remote.storage.enable", "false", "remote.log.delete.on.disable", "true"));
    }

    @Test
    void aNewNodeWithAnEmptyDiskServesATopicFromTheStore() throws Exception {
        fill("kept");
        await("all closed segments", () -> clients.offset("kept", OffsetSpec.latestTiered()) >= 7 * SEGMENT - 1);
        clients.alter("kept", "remote.log.copy.disable", "true", "local.retention.bytes", "-2");
        long end;
        try (var other = node("second", Map.of("moldau.remote.restore", folder("kept")));
                var its = new TierClients(other.bootstrap())) {
            its.create("kept");
            end = its.offset("kept", OffsetSpec.latest());
            assertTrue(end >= 7 * SEGMENT, "it goes on at " + end);
            its.write("kept", end, end + 4 * SEGMENT);
            its.awaitLocalStart("kept", end + SEGMENT);
            its.expect("kept", 0, end + 4 * SEGMENT);
        }
        // Its records lie in two folders by now.
        try (var other = node("third", Map.of("moldau.remote.restore", String.join(",", folders("kept"))));
                var its = new TierClients(other.bootstrap())) {
            its.create("kept");
            long later = its.offset("kept", OffsetSpec.latest());
            assertTrue(later >= end + SEGMENT, "it goes on at " + later);
            its.expect("kept", 0, later);
        }
    }

    @Test
    void aTopicWhoseDeletionARestartInterruptsLeavesTheTier() throws Exception {
        Path own = Files.createDirectory(dir.resolve("interrupted-store"));
        var settings = new HashMap<>(Map.of("rsm.config.storage.root", own.toString()));
        try (var old = node("old", settings); var its = new TierClients(old.bootstrap())) {
            its.create("restored");
            its.write("restored", 0, 4 * SEGMENT);
            its.awaitLocalStart("restored", 2 * SEGMENT);
        }
        settings.put("moldau.remote.restore", own.toFile().list()[0]);
        Path away = dir.resolve("interrupted-away");
        try (var heir = node("heir", settings); var its = new TierClients(heir.bootstrap())) {
            its.create("restored");
            its.create("young");
            its.write("young", 0, 4 * SEGMENT);
            its.awaitLocalStart("young", 2 * SEGMENT);
            Files.move(own, away);
            its.admin.deleteTopics(List.of("restored", "young")).all().get();
        }
        Files.move(away, own);
        try (var _ = node("heir", settings)) {
            await("the store to be empty", () -> own.toFile().list().length == 0);
        }
    }

    @Test
    void aNodeWithoutTheStoreOfItsRecordsIsNotHealthy() throws Exception {
        try (var with = node("storeless", Map.of()); var its = new TierClients(with.bootstrap())) {
            its.create("far");
            its.write("far", 0, 4 * SEGMENT);
            its.awaitLocalStart("far", 2 * SEGMENT);
            assertEquals(List.of(), with.vitals().ailments());
        }
        try (var without = node("storeless", Map.of("rsm.config.storage.backend.class", "other.GcsStorage"));
                var its = new TierClients(without.bootstrap())) {
            await("the log to be open", () -> its.offset("far", OffsetSpec.earliest()) == 0);
            assertTrue(without.vitals().ailments().toString().contains("far-0"), without.vitals().ailments()
                    .toString());
            long local = its.offset("far", OffsetSpec.earliestLocal());
            its.admin.deleteRecords(Map.of(new TopicPartition("far", 0), RecordsToDelete.beforeOffset(local))).all()
                    .get();
            assertEquals(List.of(), without.vitals().ailments());
        }
    }

    /// At one byte a second the first segment is a debt of hours.
    @Test
    void theRateOfCopiesHoldsForAllPartitionsTogether() throws Exception {
        String rate = "remote.log.manager.copy.max.bytes.per.second";
        List<String> topics = List.of("slow1", "slow2");
        try (var other = node("slow", Map.of(rate, "1", "moldau.loops", "1"));
                var its = new TierClients(other.bootstrap())) {
            var copying = new HashMap<ConfigResource, Collection<AlterConfigOp>>();
            for (String each : topics) {
                its.create(each, "remote.log.copy.disable", "true", "local.retention.bytes", "-2");
                its.write(each, 0, 3 * SEGMENT);
                copying.put(new ConfigResource(ConfigResource.Type.TOPIC, each),
                        set("remote.log.copy.disable", "false"));
            }
            its.admin.incrementalAlterConfigs(copying).all().get();
            await("a copy", () -> tiered(its, topics) > 0);
            assertTrue(tiered(its, topics) <= SEGMENT, "one segment, of one topic");

            its.admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""),
                    set(rate, "1000000000"))).all().get();
            await("the others", () -> tiered(its, topics) > 3 * SEGMENT);
        }
    }

    private static List<AlterConfigOp> set(String key, String value) {
        return List.of(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET));
    }

    private static long tiered(TierClients clients, List<String> topics) throws Exception {
        long records = 0;
        for (String each : topics) records += clients.offset(each, OffsetSpec.latestTiered()) + 1;
        return records;
    }
}
