package moldau.trials.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import moldau.client.Event;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.common.KafkaException;
import moldau.client.common.errors.InvalidProducerEpochException;
import moldau.client.common.errors.ProducerFencedException;
import moldau.client.common.serialization.StringDeserializer;
import moldau.client.common.serialization.StringSerializer;
import moldau.client.consumer.ConsumerGroupMetadata;
import moldau.client.consumer.KafkaConsumer;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.engine.admin.ClusterAdmin;
import moldau.client.engine.admin.TopicSpec;
import moldau.client.engine.producer.PlainProducer;
import moldau.client.producer.KafkaProducer;
import moldau.client.producer.ProducerRecord;
import moldau.trials.kit.NodeProcess;
import moldau.wire.Errors;
import moldau.wire.message.UpdateFeaturesRequest;
import moldau.wire.message.UpdateFeaturesResponse;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Our own producer's transactions, of both kinds: with an epoch for each (KIP-890) and without.
@Tag("long")
@Tag("libraries")
@Tag("moldau.broker.coordinator")
class OwnTransactionsTest {
    private static final String[] SETTINGS = {"transaction.state.log.num.partitions=3"};
    private static final byte UPGRADE = 1;
    private static final byte SAFE_DOWNGRADE = 2;

    @TempDir
    static Path home;

    private static NodeProcess node;
    private static ClusterAdmin admin;

    @BeforeAll
    static void start() {
        node = NodeProcess.in(home).start(SETTINGS);
        admin = ClusterAdmin.open(Map.of("bootstrap.servers", node.bootstrap()));
    }

    @AfterAll
    static void stop() {
        try {
            admin.close();
            assertEquals(List.of(), node.latestErrors());
        } finally {
            node.close();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void aTransactionIsReadAsAWholeWithItsOffsetsOrNotAtAll(int version) {
        String topic = "version-" + version;
        String id = topic + "-id";
        var source = new TopicPartition("source-" + version, 0);
        create(topic, 2);
        create(source.topic(), 1);
        level(version);
        var epochs = new ArrayList<Integer>();
        try (var producer = producer(id)) {
            producer.initTransactions();
            for (int i = 0; i < 6; i++) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>(topic, i % 2, null, "a" + i));
                producer.send(new ProducerRecord<>(topic, 0, null, "b" + i));
                producer.sendOffsetsToTransaction(Map.of(source, new OffsetAndMetadata(i)),
                        new ConsumerGroupMetadata("group-" + version, -1, "", Optional.empty()));
                if (i % 3 == 2) producer.abortTransaction();
                else producer.commitTransaction();
                epochs.add((int) admin.transactions().describe(id).transaction().producerEpoch());
            }
        }

        assertEquals(List.of("a0", "b0", "b1", "b3", "a4", "b4"), committed(topic, 0, 6));
        assertEquals(List.of("a1", "a3"), committed(topic, 1, 2));
        assertEquals(4, admin.groupOffsets().committed("group-" + version).get(source).offset());
        int first = epochs.getFirst();
        if (version == 2) {
            assertEquals(List.of(first, first + 1, first + 2, first + 3, first + 4, first + 5), epochs);
        } else {
            assertEquals(first, epochs.get(1), "commits leave the epoch as it is");
        }
        level(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void offsetsThatAreOfferedForAnEndedGenerationLeaveTheTransactionOpen(int version) {
        String name = "offer-" + version;
        var source = new TopicPartition(name, 0);
        Map<TopicPartition, OffsetAndMetadata> offsets = Map.of(source, new OffsetAndMetadata(1));
        create(name, 1);
        level(version);
        try (var producer = PlainProducer.open(null,
                Map.of("bootstrap.servers", node.bootstrap(), "transactional.id", name));
                var member = new KafkaConsumer<>(Map.of("bootstrap.servers", node.bootstrap(), "group.id", name,
                        "enable.auto.commit", false), new StringDeserializer(), new StringDeserializer())) {
            member.subscribe(List.of(name));
            while (member.assignment().isEmpty()) member.poll(Duration.ofMillis(50));
            ConsumerGroupMetadata now = member.groupMetadata();
            var other = new ConsumerGroupMetadata(name, now.generationId() + 1, now.memberId(), Optional.empty());
            producer.initTransactions();
            producer.send(new Event(name, 0, Event.NOW, null, "kept".getBytes(StandardCharsets.UTF_8), List.of()));

            assertFalse(producer.offerOffsetsToTransaction(offsets, other));
            assertTrue(producer.offerOffsetsToTransaction(offsets, now));
            producer.commitTransaction();

            assertThrows(Refused.class, () -> producer.sendOffsetsToTransaction(offsets, other));
            assertThrows(Refused.class, () -> producer.offerOffsetsToTransaction(offsets, now), "it must be aborted");
        }

        assertEquals(List.of("kept"), committed(name, 0, 1));
        level(2);
    }

    @Test
    void aTransactionGoesOnOverACrashOfTheBroker() {
        create("crash", 1);
        try (var producer = producer("crash-id")) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("crash", "before"));
            producer.flush();
            node.kill();
            node.start(SETTINGS);
            producer.send(new ProducerRecord<>("crash", "after"));
            producer.commitTransaction();
        }
        assertEquals(List.of("before", "after"), committed("crash", 0, 2));
    }

    @Test
    void whoWasReplacedCanNeitherWriteNorEndWhatTheNextHasBegun() {
        create("fenced", 1);
        try (var old = producer("fenced-id"); var young = producer("fenced-id")) {
            old.initTransactions();
            old.beginTransaction();
            old.send(new ProducerRecord<>("fenced", "old"));
            old.flush();
            young.initTransactions();
            young.beginTransaction();
            young.send(new ProducerRecord<>("fenced", "young"));
            young.flush();

            KafkaException why = assertThrows(KafkaException.class, old::abortTransaction);
            assertEquals(true, why instanceof ProducerFencedException || why instanceof InvalidProducerEpochException,
                    why.toString());
            young.commitTransaction();
        }
        assertEquals(List.of("young"), committed("fenced", 0, 1));
    }

    private static void create(String topic, int partitions) {
        admin.topics().create(new TopicSpec(topic, partitions, (short) 1, Map.of()), false);
    }

    private static void level(int version) {
        var update = UpdateFeaturesRequest.FeatureUpdate.DEFAULT.withFeature("transaction.version")
                .withMaxVersionLevel((short) version).withUpgradeType(version == 2 ? UPGRADE : SAFE_DOWNGRADE);
        var request = UpdateFeaturesRequest.DEFAULT.withFeatureUpdates(List.of(update));
        assertEquals(Errors.NONE, admin.links().askAny(request, UpdateFeaturesResponse.class).errorCode());
    }

    private static KafkaProducer<String, String> producer(String id) {
        var settings = new HashMap<String, Object>(Map.of(
                "bootstrap.servers", node.bootstrap(), "transactional.id", id, "max.block.ms", 30_000));
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    private static List<String> committed(String topic, int index, int count) {
        var partition = new TopicPartition(topic, index);
        var read = new ArrayList<String>();
        try (var consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", node.bootstrap(), "isolation.level", "read_committed"),
                new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            while (read.size() < count || consumer.position(partition) < end(consumer, partition)) {
                consumer.poll(Duration.ofMillis(100)).forEach(each -> read.add(each.value()));
            }
        }
        return read;
    }

    private static long end(KafkaConsumer<String, String> consumer, TopicPartition partition) {
        return consumer.endOffsets(List.of(partition)).get(partition);
    }
}
