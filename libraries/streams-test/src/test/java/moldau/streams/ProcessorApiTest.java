package moldau.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import moldau.client.common.header.internals.RecordHeaders;
import moldau.client.common.serialization.LongDeserializer;
import moldau.client.common.serialization.LongSerializer;
import moldau.client.common.serialization.Serdes;
import moldau.client.common.serialization.StringDeserializer;
import moldau.client.common.serialization.StringSerializer;
import moldau.streams.errors.StreamsException;
import moldau.streams.processor.PunctuationType;
import moldau.streams.processor.api.ContextualProcessor;
import moldau.streams.processor.api.ProcessorContext;
import moldau.streams.processor.api.ProcessorSupplier;
import moldau.streams.processor.api.Record;
import moldau.streams.state.KeyValueStore;
import moldau.streams.state.Stores;
import moldau.streams.test.TestRecord;
import org.junit.jupiter.api.Test;

/// Topologies put together by hand: who gets which record, in what order, and what may be asked.
class ProcessorApiTest {
    private final List<String> seen = new ArrayList<>();

    /// Notes what it gets, and gives it on.
    private ProcessorSupplier<String, String, String, String> relay(String name) {
        return () -> new ContextualProcessor<>() {
            @Override
            public void process(Record<String, String> record) {
                seen.add(name + ":" + record.value());
                context().forward(record);
            }
        };
    }

    private abstract static class Strings
            extends ContextualProcessor<String, String, String, String> {}

    private static Properties strings() {
        Properties config = new Properties();
        config.put(StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        config.put(StreamsConfig.DEFAULT_VALUE_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        return config;
    }

    private static TestInputTopic<String, String> input(TopologyTestDriver driver, String topic) {
        return driver.createInputTopic(topic, new StringSerializer(), new StringSerializer(),
                Instant.ofEpochMilli(0), Duration.ofMillis(1));
    }

    private static TestOutputTopic<String, String> output(
            TopologyTestDriver driver, String topic) {
        return driver.createOutputTopic(topic, new StringDeserializer(), new StringDeserializer());
    }

    @Test
    void aChildsWholeSubtreeRunsBeforeTheNextChild() {
        Topology topology = new Topology().addSource("source", "in")
                .addProcessor("a", relay("a"), "source")
                .addProcessor("b", relay("b"), "source")
                .addProcessor("a1", relay("a1"), "a")
                .addProcessor("a2", relay("a2"), "a")
                .addProcessor("end", relay("end"), "a2", "b");

        try (TopologyTestDriver driver = new TopologyTestDriver(topology, strings())) {
            input(driver, "in").pipeInput("k", "1");
        }

        assertEquals(List.of("a:1", "a1:1", "a2:1", "end:1", "b:1", "end:1"), seen);
    }

    @Test
    void aNamedChildGetsTheRecordAlone() {
        Topology topology = new Topology().addSource("source", "in")
                .addProcessor("fork", () -> new Strings() {
                    @Override
                    public void process(Record<String, String> record) {
                        context().forward(record, record.key());
                    }
                }, "source")
                .addSink("left", "left", "fork").addSink("right", "right", "fork");

        try (TopologyTestDriver driver = new TopologyTestDriver(topology, strings())) {
            input(driver, "in").pipeInput("left", "1");
            input(driver, "in").pipeInput("right", "2");

            assertEquals(List.of("1"), output(driver, "left").readValuesToList());
            assertEquals(List.of("2"), output(driver, "right").readValuesToList());
            StreamsException unknown = assertThrows(StreamsException.class,
                    () -> input(driver, "in").pipeInput("nobody", "3"));
            assertTrue(unknown.getCause().getMessage().contains("nobody"), unknown.toString());
        }
    }

    @Test
    void headersAndTimeTravelWithTheRecord() {
        Topology topology = new Topology().addSource("source", "in")
                .addProcessor("later", () -> new Strings() {
                    @Override
                    public void process(Record<String, String> record) {
                        record.headers().add("seen", new byte[] {1});
                        context().forward(record.withTimestamp(record.timestamp() + 5));
                    }
                }, "source")
                .addSink("out", "out", "later");

        try (TopologyTestDriver driver = new TopologyTestDriver(topology, strings())) {
            input(driver, "in").pipeInput("k", "v", 10);

            RecordHeaders headers = new RecordHeaders();
            headers.add("seen", new byte[] {1});
            assertEquals(new TestRecord<>("k", "v", headers, 15L),
                    output(driver, "out").readRecord());
        }
    }

    @Test
    void aStoreIsLoggedAndReadBack() {
        Topology topology = new Topology().addSource("source", "in")
                .addProcessor("count", Count::new, "source")
                .addStateStore(Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore("counts"),
                        Serdes.String(), Serdes.Long()), "count")
                .addSink("out", "out", new StringSerializer(), new LongSerializer(), "count");
        Properties config = strings();
        config.put(StreamsConfig.APPLICATION_ID_CONFIG, "app");

        try (TopologyTestDriver driver = new TopologyTestDriver(topology, config)) {
            input(driver, "in").pipeValueList(List.of("a", "b", "a"));

            KeyValueStore<String, Long> counts = driver.getKeyValueStore("counts");
            assertEquals(2, counts.get("a"));
            var logged = driver.createOutputTopic("app-counts-changelog",
                    new StringDeserializer(), new LongDeserializer());
            assertEquals(List.of(KeyValue.pair("a", 1L), KeyValue.pair("b", 1L),
                    KeyValue.pair("a", 2L)), logged.readKeyValuesToList());
            assertThrows(IllegalArgumentException.class, () -> driver.getStateStore("counts"));
        }
    }

    private static final class Count extends ContextualProcessor<String, String, String, Long> {
        @Override
        public void process(Record<String, String> record) {
            KeyValueStore<String, Long> counts = context().getStateStore("counts");
            Long before = counts.get(record.value());
            long count = before == null ? 1 : before + 1;
            counts.put(record.value(), count);
            context().forward(record.withKey(record.value()).withValue(count));
        }
    }

    @Test
    void aStoreThatIsNotConnectedIsRefusedByName() {
        Topology topology = new Topology().addSource("source", "in")
                .addProcessor("count", Count::new, "source");

        try (TopologyTestDriver driver = new TopologyTestDriver(topology, strings())) {
            StreamsException refused = assertThrows(StreamsException.class,
                    () -> input(driver, "in").pipeInput("k", "v"));
            assertTrue(refused.getCause().getMessage().contains("counts"), refused.toString());
        }
    }

    @Test
    void punctuatorsFollowTheirClocks() {
        Topology topology = new Topology().addSource("source", "in")
                .addProcessor("ticks", () -> new Strings() {
                    @Override
                    public void init(ProcessorContext<String, String> context) {
                        super.init(context);
                        context.schedule(Duration.ofMillis(10), PunctuationType.STREAM_TIME,
                                now -> seen.add("stream " + now));
                        context.schedule(Duration.ofMillis(10), PunctuationType.WALL_CLOCK_TIME,
                                now -> seen.add("wall " + now));
                    }

                    @Override
                    public void process(Record<String, String> record) {
                        seen.add("record " + record.timestamp());
                    }
                }, "source");

        try (TopologyTestDriver driver =
                new TopologyTestDriver(topology, strings(), Instant.ofEpochMilli(1_000))) {
            TestInputTopic<String, String> in = input(driver, "in");
            in.pipeInput("k", "v", 3);
            in.pipeInput("k", "v", 9);
            in.pipeInput("k", "v", 34);
            in.pipeInput("k", "v", 39);
            in.pipeInput("k", "v", 40);
            driver.advanceWallClockTime(Duration.ofMillis(9));
            driver.advanceWallClockTime(Duration.ofMillis(30));
            driver.advanceWallClockTime(Duration.ofMillis(1));
        }

        assertEquals(List.of("record 3", "stream 3", "record 9", "record 34", "stream 34",
                "record 39", "record 40", "stream 40", "wall 1039", "wall 1040"), seen);
    }

    @Test
    void aGlobalStoreIsReadByAllAndFilledByItsTopic() {
        Topology topology = new Topology()
                .addGlobalStore(Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore("names"),
                        Serdes.String(), Serdes.String()), "names-source",
                        new StringDeserializer(), new StringDeserializer(), "names", "names-fill",
                        () -> new ContextualProcessor<String, String, Void, Void>() {
                            @Override
                            public void process(Record<String, String> record) {
                                KeyValueStore<String, String> names =
                                        context().getStateStore("names");
                                names.put(record.key(), record.value());
                            }
                        })
                .addSource("source", "in")
                .addProcessor("look", () -> new Strings() {
                    @Override
                    public void process(Record<String, String> record) {
                        KeyValueStore<String, String> names = context().getStateStore("names");
                        context().forward(record.withValue(names.get(record.value())));
                    }
                }, "source")
                .addSink("out", "out", "look");

        try (TopologyTestDriver driver = new TopologyTestDriver(topology, strings())) {
            input(driver, "names").pipeInput("1", "one");
            input(driver, "in").pipeInput("k", "1");

            assertEquals("one", output(driver, "out").readValue());
        }
    }

    @Test
    void topicsOfAPatternAreRead() {
        Topology topology = new Topology().addSource("source", Pattern.compile("logs-[a-z]+"))
                .addProcessor("a", relay("a"), "source");

        try (TopologyTestDriver driver = new TopologyTestDriver(topology, strings())) {
            input(driver, "logs-x").pipeInput("k", "1");
            input(driver, "logs-y").pipeInput("k", "2");

            assertThrows(IllegalArgumentException.class,
                    () -> input(driver, "logs-1").pipeInput("k", "3"));
        }

        assertEquals(List.of("a:1", "a:2"), seen);
    }
}
