package moldau.trials.mirrors;

import static moldau.trials.mirrors.MirrorSide.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import moldau.trials.kit.NodeProcess;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.state.Stores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Moves an exactly-once Streams application and a consumer group from Apache Kafka to Moldau. Meanwhile the source
/// compacts and elects leaders, transactions abort and stay open, and Moldau's node is killed.
/// `-Dmirror.rounds=N` repeats that for longer.
@Tag("long")
@Tag("slow")
@Tag("mixed")
@Tag("moldau.broker.mirror")
class MirrorFromApacheTest {
    private static final int ROUNDS = Integer.getInteger("mirror.rounds", 2);
    private static final int KEYS = 7;
    private static final int BURST = 500;

    @TempDir
    Path home;
    private int clicks;

    @Test
    void applicationsMoveWithTheirOffsets() throws Exception {
        try (var apache = new ApacheSource(home.resolve("apache"), 2, 1);
                var node = NodeProcess.in(Files.createDirectory(home.resolve("moldau"))).start()) {
            var source = new MirrorSide(apache.address());
            var target = new MirrorSide(node.bootstrap());
            List<String> consumed = runAtSource(source, target, node);
            assertTrue(target.moldau("mirror", "promote", "old", "--still", "1s").orFail().contains("is promoted"));

            String verified = target.moldau("mirror", "verify", "old").orFail();
            assertTrue(verified.contains("both clusters agree"), verified);
            for (String each : List.of("clicks", "payments", "counts")) {
                assertEquals(source.lines(each), target.lines(each), each);
            }
            assertEquals(table(source), table(target));

            try (var producer = target.producer(); var streams = count(target, "target")) {
                click(producer);
                awaitCounts(target, streams);
            }
            consumed.addAll(consume(target, clicks - consumed.size()));
            assertEquals(IntStream.range(0, clicks).boxed().toList(),
                    consumed.stream().map(Integer::valueOf).sorted().toList());
            assertEquals(List.of(), node.latestErrors());
        }
    }

    /// @return what the group has consumed there
    private List<String> runAtSource(MirrorSide source, MirrorSide target, NodeProcess node) throws Exception {
        try (Admin admin = source.admin()) {
            await(() -> "two brokers", () -> admin.describeCluster().nodes().get().size() == 2);
            var compacted = Map.of("cleanup.policy", "compact", "segment.ms", "200", "min.cleanable.dirty.ratio", "0");
            admin.createTopics(List.of(new NewTopic("clicks", 2, (short) 2), new NewTopic("counts", 2, (short) 2),
                    new NewTopic("payments", 1, (short) 2),
                    new NewTopic("balances", 1, (short) 2).configs(compacted))).all().get();
            try (var plain = source.producer("compression.type", "lz4"); var streams = count(source, "source");
                    var payer = source.producer("transactional.id", "payer", "transaction.timeout.ms", "600000")) {
                payer.initTransactions();
                pay(payer, 0);
                payer.commitTransaction();
                admin.deleteRecords(Map.of(new TopicPartition("payments", 0), RecordsToDelete.beforeOffset(3)))
                        .all().get();
                target.moldau("mirror", "create", "old", "--from", source.address()).orFail();
                target.awaitStatus("payments-0 copying 3");
                for (int round = 1; round <= ROUNDS; round++) {
                    pay(payer, round);
                    click(plain);
                    elect(admin, round);
                    if (round % 2 == 1) node.kill();
                    click(plain);
                    if (round % 2 == 1) payer.abortTransaction();
                    else payer.commitTransaction();
                    if (round % 2 == 1) node.start();
                }
                awaitCounts(source, streams);
                pay(payer, ROUNDS + 1);
                awaitRefusal(target);
                payer.commitTransaction();
            }
        }
        return consume(source, clicks / 2);
    }

    private static void awaitRefusal(MirrorSide target) throws Exception {
        await(() -> "a promotion that waits for the open transaction", () -> {
            MirrorSide.Printed refused = target.moldau("mirror", "promote", "old", "--still", "0s", "--timeout", "2s");
            assertEquals(1, refused.exit(), refused.text());
            return refused.text().contains("has a transaction open");
        });
    }

    private void click(KafkaProducer<String, String> producer) throws Exception {
        var sent = new ArrayList<Future<?>>();
        for (int i = 0; i < BURST; i++, clicks++) {
            sent.add(producer.send(new ProducerRecord<>("clicks", "user" + clicks % 10, "" + clicks)));
        }
        for (var each : sent) each.get();
    }

    private static void pay(KafkaProducer<String, String> payer, int round) {
        payer.beginTransaction();
        for (int i = 0; i < BURST; i++) {
            payer.send(new ProducerRecord<>("payments", "p" + i, "round " + round));
            payer.send(new ProducerRecord<>("balances", "a" + (i + round) % 50, i % 9 == 0 ? null : round + "." + i));
        }
        payer.flush();
    }

    private static void elect(Admin admin, int round) throws Exception {
        var partitions = Set.of(new TopicPartition("clicks", 0), new TopicPartition("clicks", 1),
                new TopicPartition("payments", 0), new TopicPartition("balances", 0));
        var order = Optional.of(new NewPartitionReassignment(round % 2 == 0 ? List.of(1, 2) : List.of(2, 1)));
        admin.alterPartitionReassignments(partitions.stream().collect(Collectors.toMap(each -> each, _ -> order)))
                .all().get();
        admin.electLeaders(ElectionType.PREFERRED, partitions).partitions().get();
    }

    /// Counts the clicks by a new key, so that the application has a repartition topic and a changelog.
    private KafkaStreams count(MirrorSide side, String directory) {
        var builder = new StreamsBuilder();
        builder.stream("clicks", Consumed.with(Serdes.String(), Serdes.String()))
                .groupBy((_, value) -> "k" + Integer.parseInt(value) % KEYS,
                        Grouped.with(Serdes.String(), Serdes.String()))
                .count(Materialized.as(Stores.inMemoryKeyValueStore("counts")))
                .toStream().mapValues(count -> Long.toString(count))
                .to("counts", Produced.with(Serdes.String(), Serdes.String()));
        var settings = new Properties();
        settings.putAll(side.settings("application.id", "counter", "processing.guarantee", "exactly_once_v2",
                "statestore.cache.max.bytes", "0", "transaction.timeout.ms", "120000",
                "repartition.purge.interval.ms", "500", "state.dir", home.resolve(directory).toString()));
        var streams = new KafkaStreams(builder.build(), settings);
        streams.start();
        return streams;
    }

    /// Each key must have been counted 1, 2, 3 and so on, without a gap and without a repetition.
    private void awaitCounts(MirrorSide side, KafkaStreams streams) throws Exception {
        await(() -> "all counts, with Streams " + streams.state(), () -> side.records("counts").size() >= clicks);
        var seen = new HashMap<String, Integer>();
        List<ConsumerRecord<String, String>> counts = side.records("counts");
        for (var each : counts) assertEquals("" + seen.merge(each.key(), 1, Integer::sum), each.value());
        assertEquals(clicks, counts.size());
    }

    /// Consumes at least `count` clicks as a group, which has no offsets only at its very first start.
    private static List<String> consume(MirrorSide side, int count) throws Exception {
        var values = new ArrayList<String>();
        try (var consumer = side.consumer("group.id", "readers", "auto.offset.reset", "earliest",
                "enable.auto.commit", "false", "max.poll.records", "200")) {
            consumer.subscribe(List.of("clicks"));
            await(() -> count + " clicks, not " + values.size(), () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(each -> values.add(each.value()));
                return values.size() >= count;
            });
            consumer.commitSync();
        }
        return values;
    }

    private static Map<String, String> table(MirrorSide side) throws Exception {
        var table = new TreeMap<String, String>();
        for (var each : side.records("balances")) {
            table.compute(each.key(), (_, _) -> each.value() == null ? null : each.offset() + " " + each.value());
        }
        return table;
    }
}
