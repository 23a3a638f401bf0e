package moldau.trials.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import moldau.client.Event;
import moldau.client.Producer;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.AdminConfigs;
import moldau.client.engine.admin.ConfigOp;
import moldau.client.engine.admin.TopicSpec;
import moldau.streams.KafkaStreams;
import moldau.streams.StreamsBuilder;
import moldau.streams.processor.StateRestoreListener;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A first restore reads a key, and makes steady progress, but compaction removes the key's tombstone before the
/// restore gets there.
@Tag("long")
@Tag("libraries")
class SlowRestoreTest {
    private static final String LOG = "app-rows-changelog";
    /// Each takes a second to restore. A restore of less than eight seconds is not looked into.
    private static final int KEPT = 10;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theStoreLacksTheKeyWhenItIsFirstRead(boolean isGlobal, @TempDir Path home) throws Exception {
        try (Lab lab = Lab.ours(home, Map.of("log.cleaner.backoff.ms", "100"));
                var producer = Producer.open(Map.of("bootstrap.servers", lab.address()))) {
            lab.create("in", 1);
            lab.admin().topics().create(new TopicSpec(LOG, 1, (short) 1, Map.of(
                    "delete.retention.ms", "100", "segment.ms", "100", "min.cleanable.dirty.ratio", "0")), false);
            Set<String> kept = new TreeSet<>(Set.of("last"));
            lab.write(LOG, "gone=v");
            for (int i = 0; i < KEPT; i++) {
                kept.add("kept" + i);
                lab.write(LOG, "kept" + i + "=v");
            }
            byte[] gone = "gone".getBytes(StandardCharsets.UTF_8);
            producer.send(new Event(LOG, 0, Event.NOW, gone, null, List.of())).join();
            lab.write(LOG, "last=v");

            try (KafkaStreams streams = application(lab, isGlobal)) {
                streams.setGlobalStateRestoreListener(new Slow(lab, new AtomicInteger()));
                streams.start();

                Lab.untilRunning(streams);
                assertEquals(kept, Tables.rows(streams, Tables.STORE).keySet());
            }
        }
    }

    private static KafkaStreams application(Lab lab, boolean isGlobal) {
        var builder = new StreamsBuilder();
        if (isGlobal) {
            builder.globalTable(LOG, Tables.onDisk(Tables.STORE));
            builder.stream("in").foreach((_, _) -> { });
        } else {
            builder.table("in", Tables.onDisk(Tables.STORE));
        }
        Properties settings = lab.settings("app", "only");
        settings.putAll(Map.of("max.poll.records", "1", "max.partition.fetch.bytes", "1"));
        return new KafkaStreams(builder.build(), settings);
    }

    /// Has the topic compacted after the first record, and delays the records that follow.
    private record Slow(Lab lab, AtomicInteger batches) implements StateRestoreListener {
        @Override
        public void onBatchRestored(TopicPartition changelog, String store, long offset, long count) {
            int batch = batches.getAndIncrement();
            if (batch == 0) compact();
            else if (batch <= KEPT) lab.admin().links().sleep(1_000);
        }

        private void compact() {
            lab.admin().configs().alter(AdminConfigs.TOPIC, LOG,
                    List.of(new ConfigOp("cleanup.policy", ConfigOp.SET, "compact")));
            try {
                Lab.until("the tombstone is removed", () -> {
                    lab.write(LOG, "last=v");
                    lab.admin().links().sleep(300);
                    return lab.read(LOG, KEPT + 1).stream().noneMatch(each -> each.startsWith("gone"));
                });
            } catch (InterruptedException interrupted) {
                throw new AssertionError(interrupted);
            }
        }

        @Override
        public void onRestoreStart(TopicPartition changelog, String store, long start, long end) {}

        @Override
        public void onRestoreEnd(TopicPartition changelog, String store, long count) {}
    }
}
