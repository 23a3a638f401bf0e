package moldau.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import moldau.client.common.config.ConfigException;
import moldau.client.common.serialization.Serdes;
import moldau.client.common.serialization.StringSerializer;
import moldau.streams.engine.topology.SubTopology;
import moldau.streams.engine.topology.TopologyDraft;
import moldau.streams.errors.StreamsException;
import moldau.streams.errors.TopologyException;
import moldau.streams.kstream.Consumed;
import moldau.streams.kstream.JoinWindows;
import moldau.streams.kstream.Joined;
import moldau.streams.kstream.KTable;
import moldau.streams.kstream.Materialized;
import moldau.streams.kstream.Named;
import moldau.streams.kstream.Repartitioned;
import moldau.streams.kstream.StreamJoined;
import moldau.streams.kstream.UnlimitedWindows;
import moldau.streams.processor.api.FixedKeyProcessorSupplier;
import moldau.streams.processor.api.Processor;
import moldau.streams.processor.api.ProcessorContext;
import moldau.streams.processor.api.ProcessorSupplier;
import moldau.streams.processor.api.ProcessorWrapper;
import moldau.streams.processor.api.Record;
import moldau.streams.processor.api.WrappedFixedKeyProcessorSupplier;
import moldau.streams.processor.api.WrappedProcessorSupplier;
import moldau.streams.state.Stores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What is checked and obeyed while a topology is built, and what keeps an application from losing its state.
class BuildingTest {
    private static final JoinWindows SECOND = JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofSeconds(1));
    private static final String NAMES = "moldau.generated.names";
    private static final String OLD_COUNT = "KSTREAM-AGGREGATE-STATE-STORE-0000000001";
    private static final String NEW_COUNT = "KSTREAM-AGGREGATE-STATE-STORE-0000000002";

    @TempDir
    private Path directory;

    private StreamsConfig config(Object... pairs) {
        Map<Object, Object> all = new HashMap<>(Map.of(
                "application.id", "app", "bootstrap.servers", "none:1", "state.dir", directory.toString()));
        for (int i = 0; i < pairs.length; i += 2) all.put(pairs[i], pairs[i + 1]);
        return new StreamsConfig(all);
    }

    private StreamsBuilder builder(Object... pairs) {
        return new StreamsBuilder(new TopologyConfig(config(pairs)));
    }

    private static Topology counting(StreamsBuilder builder) {
        builder.stream("in").groupByKey().count(Materialized.with(null, null));
        return builder.build();
    }

    /// Has each operation that the first release named otherwise, and state after it.
    private static Topology renamed(StreamsBuilder builder) {
        KTable<Object, Long> counts = builder.stream("in").groupByKey().count(Materialized.with(null, null));
        builder.stream("c").groupBy((key, _) -> key).count();
        counts.transformValues(() -> null, Materialized.with(null, null));
        counts.toStream((key, _) -> key, Named.as("keyed")).join(counts, (one, _) -> one);
        Duration size = Duration.ofSeconds(2);
        builder.stream("a").leftJoin(builder.stream("b"), (one, _) -> one, SECOND, StreamJoined.with(
                Stores.inMemoryWindowStore("left", size, size, true),
                Stores.inMemoryWindowStore("right", size, size, true)));
        return builder.build();
    }

    private Set<String> topics(Topology topology) {
        SubTopology all = topology.draft().plan(config(), Set.of()).united();
        Set<String> topics = new TreeSet<>(all.repartitionTopics().keySet());
        all.changelogs().values().forEach(changelog -> topics.add(changelog.name()));
        return topics;
    }

    @Test
    void eachTopicOfTheFirstReleaseStopsAnApplicationThatWouldLeaveItBehind() {
        Topology today = renamed(builder());
        Set<String> left = topics(renamed(builder(NAMES, "first-release")));
        left.removeAll(topics(today));

        assertEquals(5, left.size(), left.toString());
        for (String topic : left) {
            StreamsException refusal = assertThrows(StreamsException.class,
                    () -> today.draft().checkStateIsFound(config(), Set.of(topic)), topic);
            assertTrue(refusal.getMessage().contains("-D" + NAMES + "=first-release"), refusal.getMessage());
        }
    }

    @Test
    void stateIsLeftBehindOnlyIfSomebodySaysSoOrThereIsNewer() throws IOException {
        String former = "app-" + OLD_COUNT + "-changelog";
        TopologyDraft today = counting(builder()).draft();

        today.checkStateIsFound(config(), Set.of("in"));
        today.checkStateIsFound(config(), Set.of(former, "app-" + NEW_COUNT + "-changelog"));
        today.checkStateIsFound(config(NAMES, "kafka"), Set.of(former));
        assertEquals(Set.of(former), topics(counting(builder(NAMES, "first-release"))));
        assertThrows(ConfigException.class, () -> today.plan(config(NAMES, "first-release"), Set.of()));

        Files.createDirectories(directory.resolve("app/0_0/rocksdb/" + OLD_COUNT));
        assertThrows(StreamsException.class, () -> today.checkStateIsFound(config(), Set.of("in")));
    }

    @Test
    void theStoreOfAJoinDoesNotBeginEmptyBesideFullOnes() {
        StreamsBuilder builder = builder();
        builder.table("a", Materialized.as("a")).join(
                builder.table("b", Materialized.as("b")), (one, _) -> one, Materialized.with(null, null));
        TopologyDraft today = builder.build().draft();

        today.checkStateIsFound(config(), Set.of("a", "b"));
        assertThrows(StreamsException.class, () -> today.checkStateIsFound(config(), Set.of("app-a-changelog")));
    }

    @Test
    void streamsOfDifferentNumbersOfPartitionsAreNotJoined() {
        StreamsBuilder builder = builder();
        builder.stream("a").repartition(Repartitioned.numberOfPartitions(4)).join(
                builder.stream("b").repartition(Repartitioned.numberOfPartitions(2)), (one, _) -> one, SECOND);

        assertThrows(TopologyException.class, builder::build);
    }

    @Test
    void recordsWaitNoLongerThanTheTableKeepsVersions() {
        StreamsBuilder builder = builder();
        KTable<Object, Object> table = builder.table("t",
                Materialized.as(Stores.persistentVersionedKeyValueStore("t", Duration.ofSeconds(5))));
        builder.stream("a").join(table.filter((_, _) -> true), (one, _) -> one,
                Joined.as("late").withGracePeriod(Duration.ofSeconds(6)));

        assertThrows(IllegalArgumentException.class, builder::build);
    }

    @Test
    void generatedNamesAreRefusedOnRequest() {
        String explicit = StreamsConfig.ENSURE_EXPLICIT_INTERNAL_RESOURCE_NAMING_CONFIG;
        StreamsBuilder unnamed = builder(explicit, true);
        unnamed.stream("in").groupBy((key, _) -> key).count();
        StreamsBuilder named = builder(explicit, true);
        named.stream("in").groupBy((key, _) -> key).count(Materialized.as("counts"));

        String refusal = assertThrows(TopologyException.class, unnamed::build).getMessage();
        assertTrue(refusal.contains("changelogs: " + NEW_COUNT + "-changelog"), refusal);
        assertTrue(refusal.contains("repartition topics: " + NEW_COUNT + "-repartition"), refusal);
        assertEquals(Set.of("app-counts-changelog", "app-counts-repartition"), topics(named.build()));
    }

    /// Notes the name of each processor that gets a record.
    public static final class Tracing implements ProcessorWrapper {
        private List<String> trace;

        @Override
        @SuppressWarnings("unchecked")
        public void configure(Map<String, ?> configs) {
            trace = (List<String>) configs.get("trace");
        }

        @Override
        public <KIn, VIn, KOut, VOut> WrappedProcessorSupplier<KIn, VIn, KOut, VOut> wrapProcessorSupplier(
                String name, ProcessorSupplier<KIn, VIn, KOut, VOut> supplier) {
            return () -> new Processor<>() {
                private final Processor<KIn, VIn, KOut, VOut> inner = supplier.get();

                @Override
                public void init(ProcessorContext<KOut, VOut> context) {
                    inner.init(context);
                }

                @Override
                public void process(Record<KIn, VIn> record) {
                    trace.add(name);
                    inner.process(record);
                }
            };
        }

        @Override
        public <KIn, VIn, VOut> WrappedFixedKeyProcessorSupplier<KIn, VIn, VOut> wrapFixedKeyProcessorSupplier(
                String name, FixedKeyProcessorSupplier<KIn, VIn, VOut> supplier) {
            return ProcessorWrapper.asWrappedFixedKey(supplier);
        }
    }

    @Test
    void aWrapperIsAroundEachProcessor() {
        List<String> trace = new ArrayList<>();
        StreamsBuilder builder = builder("processor.wrapper.class", Tracing.class, "trace", trace);
        builder.stream("in", Consumed.with(Serdes.String(), Serdes.String()))
                .filter((_, _) -> true, Named.as("first")).foreach((_, _) -> { }, Named.as("second"));

        try (TopologyTestDriver driver = new TopologyTestDriver(builder.build())) {
            driver.createInputTopic("in", new StringSerializer(), new StringSerializer()).pipeInput("k", "v");
        }
        assertEquals(List.of("first", "second"), trace);
    }

    @Test
    void aWrapperThatTheBuilderHasNotGotIsRefused() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in").to("out");
        Properties settings = new Properties();
        settings.put("processor.wrapper.class", Tracing.class);

        var refusal = assertThrows(TopologyException.class, () -> new TopologyTestDriver(builder.build(), settings));

        assertTrue(refusal.getMessage().contains("new TopologyConfig("), refusal.getMessage());
    }

    @Test
    void generatedNamesAreRefusedAlsoIfOnlyTheApplicationForbidsThem() {
        StreamsBuilder unnamed = new StreamsBuilder();
        unnamed.stream("in", Consumed.with(Serdes.String(), Serdes.String())).groupByKey().count();
        StreamsBuilder named = new StreamsBuilder();
        named.stream("in", Consumed.with(Serdes.String(), Serdes.String())).groupByKey()
                .count(Materialized.as("counts"));
        Properties settings = new Properties();
        settings.put(StreamsConfig.ENSURE_EXPLICIT_INTERNAL_RESOURCE_NAMING_CONFIG, true);

        var refusal = assertThrows(TopologyException.class, () -> new TopologyTestDriver(unnamed.build(), settings));

        assertTrue(refusal.getMessage().contains("these names are generated"), refusal.getMessage());
        try (var driver = new TopologyTestDriver(named.build(), settings)) {
            assertEquals(Set.of("counts"), driver.getAllStateStores().keySet());
        }
    }

    @Test
    void changelogsOfEndlessWindowsAreKeptForEver() {
        StreamsBuilder builder = builder();
        builder.stream("in").groupByKey().windowedBy(UnlimitedWindows.of()).count(Materialized.as("all"));

        SubTopology sub = builder.build().draft().plan(config(), Set.of()).united();
        assertEquals(String.valueOf(Long.MAX_VALUE),
                sub.changelogs().get("all").kind().settings(1000).get("retention.ms"));
    }

    @Test
    void wrongSettingsAreRefused() {
        assertThrows(ConfigException.class, () -> config("topology.optimization", "all,none"));
        assertThrows(ConfigException.class, () -> config("processing.exception.handler", "no.Such"));
        assertThrows(ConfigException.class, () -> config("rack.aware.assignment.tags", "zone"));
        assertThrows(ConfigException.class, () -> config("client.tag.zone", " "));
        assertThrows(IllegalArgumentException.class,
                () -> config("processing.guarantee", "exactly_once_v2", "commit.interval.ms", 60_000));
    }

    @Test
    void clientsGetTheirOwnSettingsAboveTheCommonOnes() {
        StreamsConfig config = config("max.poll.records", 5, "restore.consumer.max.poll.records", 7, "my.own", "x",
                "consumer.enable.auto.commit", true, "group.instance.id", "here");
        Map<String, Object> main = config.getMainConsumerConfigs("app", "client", 2);

        assertEquals(List.of(5, "false", "here-2", "x"), List.of(main.get("max.poll.records"),
                main.get("enable.auto.commit"), main.get("group.instance.id"), main.get("my.own")));
        assertEquals(7, config.getRestoreConsumerConfigs("client").get("max.poll.records"));
        assertNull(config.getProducerConfigs("client").get("max.poll.records"));
    }
}
