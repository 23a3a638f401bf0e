package moldau.trials.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicInteger;
import moldau.client.common.serialization.Serdes;
import moldau.streams.CloseOptions;
import moldau.streams.CloseOptions.GroupMembershipOperation;
import moldau.streams.KafkaStreams;
import moldau.streams.Topology;
import moldau.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import moldau.streams.processor.api.ContextualProcessor;
import moldau.streams.processor.api.Record;
import moldau.streams.state.KeyValueStore;
import moldau.streams.state.Stores;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Under exactly-once, each record counts once, however often threads fail in the middle.
@Tag("long")
@Tag("libraries")
class ExactlyOnceTest {
    private static final int KEYS = 10;

    @TempDir
    Path home;

    private Lab lab;

    @BeforeEach
    void start() {
        lab = Lab.apaches(home);
    }

    @AfterEach
    void stop() throws Exception {
        lab.close();
    }

    /// Counts, and fails a few times, behind results that are sent already.
    private static final class Failing extends ContextualProcessor<String, String, String, String> {
        private final AtomicInteger seen;

        Failing(AtomicInteger seen) {
            this.seen = seen;
        }

        @Override
        public void process(Record<String, String> record) {
            KeyValueStore<String, Long> counts = context().getStateStore("counts");
            Long before = counts.get(record.key());
            long now = before == null ? 1 : before + 1;
            counts.put(record.key(), now);
            context().forward(record.withValue("" + now));
            int count = seen.incrementAndGet();
            if (count % 400 == 0 && count <= 3 * 400) throw new IllegalStateException("by chance");
        }
    }

    private KafkaStreams instance(String name, boolean onDisk, AtomicInteger seen) {
        Topology topology = new Topology().addSource("in", "in-" + onDisk)
                .addProcessor("count", () -> new Failing(seen), "in").addSink("out", "out-" + onDisk, "count")
                .addStateStore(Stores.keyValueStoreBuilder(
                        onDisk ? Stores.persistentKeyValueStore("counts") : Stores.inMemoryKeyValueStore("counts"),
                        Serdes.String(), Serdes.Long()), "count");
        Properties settings = lab.settings("once-" + onDisk, name);
        settings.put("processing.guarantee", "exactly_once_v2");
        settings.put("num.stream.threads", 2);
        KafkaStreams streams = new KafkaStreams(topology, settings);
        streams.setUncaughtExceptionHandler(_ -> StreamThreadExceptionResponse.REPLACE_THREAD);
        streams.start();
        return streams;
    }

    @Test
    void everyRecordCountsOnceInStoresInMemoryAndOnDisk() {
        check(false);
        check(true);
    }

    private void check(boolean onDisk) {
        lab.create("in-" + onDisk, 3);
        lab.create("out-" + onDisk, 1);
        AtomicInteger seen = new AtomicInteger();
        int total = 0;
        try (KafkaStreams _ = instance("one", onDisk, seen); KafkaStreams two = instance("two", onDisk, seen)) {
            for (int part = 0; part < 5; part++) total += write("in-" + onDisk);
            lab.read("out-" + onDisk, total);
            two.close(CloseOptions.groupMembershipOperation(GroupMembershipOperation.LEAVE_GROUP));
        }
        try (KafkaStreams _ = instance("one", onDisk, seen)) {
            total += write("in-" + onDisk);
            lab.read("out-" + onDisk, total);
        }
        Map<String, List<String>> counts = new HashMap<>();
        for (String each : lab.read("out-" + onDisk, total)) {
            counts.computeIfAbsent(each.split("=")[0], _ -> new ArrayList<>()).add(each.split("=")[1]);
        }
        List<String> expected = new ArrayList<>();
        for (int i = 1; i <= total / KEYS; i++) expected.add("" + i);
        for (int key = 0; key < KEYS; key++) assertEquals(expected, counts.get("k" + key), "k" + key);
    }

    private int write(String topic) {
        String[] records = new String[300];
        for (int i = 0; i < records.length; i++) records[i] = "k" + i % KEYS + "=x";
        lab.write(topic, records);
        return records.length;
    }
}
