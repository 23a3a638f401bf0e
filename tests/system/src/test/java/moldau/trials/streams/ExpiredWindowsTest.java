package moldau.trials.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import moldau.client.TopicPartition;
import moldau.client.admin.Admin;
import moldau.client.admin.NewTopic;
import moldau.client.common.serialization.Serdes;
import moldau.client.common.serialization.StringSerializer;
import moldau.client.producer.KafkaProducer;
import moldau.client.producer.ProducerRecord;
import moldau.streams.KafkaStreams;
import moldau.streams.StoreQueryParameters;
import moldau.streams.StreamsBuilder;
import moldau.streams.kstream.Consumed;
import moldau.streams.kstream.Materialized;
import moldau.streams.kstream.TimeWindows;
import moldau.streams.processor.StateRestoreListener;
import moldau.streams.processor.api.ContextualProcessor;
import moldau.streams.processor.api.Record;
import moldau.streams.state.QueryableStoreTypes;
import moldau.streams.state.Stores;
import moldau.streams.state.WindowBytesStoreSupplier;
import moldau.streams.state.WindowStore;
import moldau.trials.kit.TestNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// An instance with an empty disk restores window stores whose changelogs have five hours of expired windows.
@Tag("long")
@Tag("slow")
@Tag("libraries")
class ExpiredWindowsTest implements StateRestoreListener {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final int MINUTES = 300;
    private static final int KEYS = 40;

    private final long firstMs = (System.currentTimeMillis() / MINUTE.toMillis() - MINUTES) * MINUTE.toMillis();
    private final long lastMs = firstMs + (MINUTES - 1) * MINUTE.toMillis();
    private final CountDownLatch processed = new CountDownLatch(MINUTES * KEYS);
    private final Map<String, Long> restored = new ConcurrentHashMap<>();

    @TempDir
    private Path home;

    @ParameterizedTest
    @ValueSource(strings = {"at_least_once", "exactly_once_v2"})
    void onlyWhatHasCertainlyExpiredIsSkipped(String guarantee) throws Exception {
        try (var node = TestNode.alone(home, Map.of("transaction.state.log.num.partitions", "1"))) {
            var settings = new Properties();
            settings.put("bootstrap.servers", node.bootstrap());
            write(settings);
            settings.putAll(Map.of("application.id", "app", "state.dir", home.resolve("state").toString(),
                    "processing.guarantee", guarantee, "statestore.cache.max.bytes", "0"));
            // A transaction's marker has the time of the clock, so a search for an old timestamp would stop at it.
            settings.putAll(Map.of("commit.interval.ms", "300000", "transaction.timeout.ms", "600000"));
            List<String> before;
            try (KafkaStreams first = start(settings, false)) {
                assertTrue(processed.await(2, TimeUnit.MINUTES));
                before = rows(first, "counts");
            }
            try (KafkaStreams second = start(settings, true)) {
                assertEquals(3 * KEYS, before.size());
                assertEquals(before, rows(second, "counts"));
                assertEquals(4 * KEYS, restored.get("counts"));
                assertEquals(MINUTES * KEYS, rows(second, "due").size());
            }
        }
    }

    private void write(Properties settings) throws Exception {
        try (var admin = Admin.create(settings)) {
            admin.createTopics(List.of(new NewTopic("in", 1, (short) 1))).all().get();
        }
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < MINUTES * KEYS; i++) {
                long timeMs = firstMs + i / KEYS * MINUTE.toMillis();
                producer.send(new ProducerRecord<>("in", 0, timeMs, "k" + i % KEYS, "v" + i));
            }
        }
    }

    private KafkaStreams start(Properties settings, boolean isOnDisk) throws InterruptedException {
        var builder = new StreamsBuilder();
        builder.addStateStore(Stores.windowStoreBuilder(store("due", isOnDisk), Serdes.String(), Serdes.String()));
        var input = builder.stream("in", Consumed.with(Serdes.String(), Serdes.String()));
        input.groupByKey().windowedBy(TimeWindows.ofSizeWithNoGrace(MINUTE))
                .count(Materialized.as(store("counts", isOnDisk)));
        input.process(Postponing::new, "due");
        var streams = new KafkaStreams(builder.build(), settings);
        var running = new CountDownLatch(1);
        streams.setStateListener((now, _) -> {
            if (now == KafkaStreams.State.RUNNING) running.countDown();
        });
        streams.setGlobalStateRestoreListener(this);
        streams.start();
        assertTrue(running.await(2, TimeUnit.MINUTES));
        return streams;
    }

    private static WindowBytesStoreSupplier store(String name, boolean isOnDisk) {
        return isOnDisk ? Stores.persistentWindowStore(name, MINUTE.multipliedBy(3), MINUTE, false)
                : Stores.inMemoryWindowStore(name, MINUTE.multipliedBy(3), MINUTE, false);
    }

    private static List<String> rows(KafkaStreams streams, String store) {
        var rows = new TreeSet<String>();
        var asked = StoreQueryParameters.fromNameAndType(store, QueryableStoreTypes.windowStore());
        try (var all = streams.store(asked).all()) {
            all.forEachRemaining(each -> rows.add(each.toString()));
        }
        return List.copyOf(rows);
    }

    /// Puts each record into a window that begins long after its timestamp.
    private final class Postponing extends ContextualProcessor<String, String, Void, Void> {
        @Override
        public void process(Record<String, String> record) {
            context().<WindowStore<String, String>>getStateStore("due").put(record.value(), record.key(), lastMs);
            processed.countDown();
        }
    }

    @Override
    public void onRestoreStart(TopicPartition changelog, String store, long start, long end) {
        restored.put(store, 0L);
    }

    @Override
    public void onBatchRestored(TopicPartition changelog, String store, long last, long count) {
        restored.merge(store, count, Long::sum);
    }

    @Override
    public void onRestoreEnd(TopicPartition changelog, String store, long count) {
        assertEquals(restored.get(store), count);
    }
}
