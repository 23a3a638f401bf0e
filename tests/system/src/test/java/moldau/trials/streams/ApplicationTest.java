package moldau.trials.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import moldau.client.common.serialization.Serdes;
import moldau.streams.KafkaStreams;
import moldau.streams.Topology;
import moldau.streams.processor.api.ContextualProcessor;
import moldau.streams.processor.api.Record;
import moldau.streams.state.KeyValueStore;
import moldau.streams.state.Stores;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Applications on a node, from topic to topic.
@Tag("long")
@Tag("libraries")
class ApplicationTest {
    @TempDir
    Path home;

    private Lab lab;

    @BeforeEach
    void start() {
        lab = Lab.ours(home);
    }

    @AfterEach
    void stop() throws Exception {
        lab.close();
    }

    /// Lets values with an `o` pass.
    private static final class WithO extends ContextualProcessor<String, String, String, String> {
        @Override
        public void process(Record<String, String> record) {
            if (record.value().contains("o")) context().forward(record);
        }
    }

    /// Counts the records of each key.
    private static final class Counting extends ContextualProcessor<String, String, String, String> {
        @Override
        public void process(Record<String, String> record) {
            KeyValueStore<String, Long> counts = context().getStateStore("counts");
            Long before = counts.get(record.key());
            long now = before == null ? 1 : before + 1;
            counts.put(record.key(), now);
            context().forward(record.withValue("" + now));
        }
    }

    private static Topology filter() {
        return new Topology().addSource("in", "in").addProcessor("filter", WithO::new, "in")
                .addSink("out", "out", "filter");
    }

    private static Topology count() {
        return new Topology().addSource("in", "in").addProcessor("count", Counting::new, "in")
                .addStateStore(Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore("counts"),
                        Serdes.String(), Serdes.Long()), "count")
                .addSink("out", "out", "count");
    }

    @Test
    void aFilter() throws InterruptedException {
        lab.create("in", 1);
        lab.create("out", 1);
        lab.write("in", "a=foo", "b=bar", "c=too");
        try (KafkaStreams streams = new KafkaStreams(filter(), lab.settings("filter", "1"))) {
            streams.start();
            assertEquals(List.of("a=foo", "c=too"), lab.read("out", 2));
            Lab.untilRunning(streams);
            lab.write("in", "d=no");
            assertEquals(List.of("a=foo", "c=too", "d=no"), lab.read("out", 3));
        }
        try (KafkaStreams streams = new KafkaStreams(filter(), lab.settings("filter", "1"))) {
            streams.start();
            lab.write("in", "e=yo");
            assertEquals("e=yo", lab.read("out", 4).getLast(), "nothing is done twice");
        }
    }

    @Test
    void aCountGoesOnAfterARestart() {
        lab.create("in", 2);
        lab.create("out", 1);
        lab.write("in", "a=x", "b=x", "a=y");
        for (int round = 0; round < 2; round++) {
            try (KafkaStreams streams = new KafkaStreams(count(), lab.settings("count", "1"))) {
                streams.start();
                lab.read("out", 3 + 3 * round);
                lab.write("in", "a=z");
                lab.read("out", 4 + 3 * round);
            }
            lab.write("in", "a=x", "b=x");
        }
        List<String> all = lab.read("out", 7);
        assertEquals("a=5", all.stream().filter(each -> each.startsWith("a")).toList().getLast());
    }
}
