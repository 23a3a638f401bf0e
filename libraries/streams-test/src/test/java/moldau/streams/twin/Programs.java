package moldau.streams.twin;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Branched;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.Joined;
import org.apache.kafka.streams.kstream.KGroupedStream;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Named;
import org.apache.kafka.streams.kstream.Printed;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.kstream.Repartitioned;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.SlidingWindows;
import org.apache.kafka.streams.kstream.StreamJoined;
import org.apache.kafka.streams.kstream.Suppressed;
import org.apache.kafka.streams.kstream.TableJoined;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.processor.RecordContext;
import org.apache.kafka.streams.processor.TopicNameExtractor;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.Stores;

/// Programs whose topologies are described, by name. Written for Apache Kafka Streams; the twin for
/// Moldau has the same text with other imports.
public final class Programs implements Supplier<Map<String, String>> {
    private static final JoinWindows JOIN =
            JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofMillis(5));
    private static final TimeWindows WINDOWS =
            TimeWindows.ofSizeWithNoGrace(Duration.ofMillis(10));

    private final Map<String, String> descriptions = new LinkedHashMap<>();

    /// Texts of all topologies by the names of the programs; an error's message if there is none.
    @Override
    public Map<String, String> get() {
        stateless();
        tables();
        aggregations();
        joins();
        optimized();
        return descriptions;
    }

    private void program(String name, Consumer<StreamsBuilder> program) {
        describe(name, program, null);
    }

    private void optimized(String name, Consumer<StreamsBuilder> program) {
        Properties properties = new Properties();
        properties.put("topology.optimization", "all");
        describe("optimized: " + name, program, properties);
    }

    private void describe(String name, Consumer<StreamsBuilder> program, Properties properties) {
        String text;
        try {
            StreamsBuilder builder = new StreamsBuilder();
            program.accept(builder);
            text = builder.build(properties).describe().toString();
        } catch (RuntimeException e) {
            text = "refused: " + e.getClass().getSimpleName();
        }
        descriptions.put(name, text);
    }

    private static KStream<String, String> stream(StreamsBuilder builder, String topic) {
        return builder.stream(topic);
    }

    private static KTable<String, String> table(StreamsBuilder builder, String topic) {
        return builder.table(topic);
    }

    private static KStream<String, String> newKeys(StreamsBuilder builder, String topic) {
        return stream(builder, topic).selectKey((key, value) -> value);
    }

    private static final class Passing extends ContextualProcessor<String, String, String, String> {
        @Override
        public void process(Record<String, String> record) {
            context().forward(record);
        }
    }

    private record ByKey() implements TopicNameExtractor<Object, Object> {
        @Override
        public String extract(Object key, Object value, RecordContext context) {
            return key.toString();
        }
    }

    private void stateless() {
        program("every step without state", b -> stream(b, "in")
                .filter((k, v) -> true).filterNot((k, v) -> false).map(KeyValue::pair)
                .mapValues(v -> v).mapValues((k, v) -> v).flatMap((k, v) -> List.of())
                .flatMapValues(v -> List.of(v)).peek((k, v) -> { }).selectKey((k, v) -> k)
                .to("out"));
        program("names", b -> stream(b, "in").filter((k, v) -> true, Named.as("f"))
                .mapValues(v -> v, Named.as("m")).to("out", Produced.as("sink")));
        program("named source", b -> b.stream("in", Consumed.as("source")).foreach((k, v) -> { }));
        program("several topics", b -> b.stream(List.of("b", "a")).to("out"));
        program("pattern", b -> b.stream(Pattern.compile("a.*")).to("out"));
        program("topic by record", b -> b.stream("in").to(new ByKey()));
        program("printed", b -> b.stream("in").print(Printed.toSysOut()));
        program("merged", b -> stream(b, "a").merge(newKeys(b, "b")).groupByKey().count());
        program("split", b -> stream(b, "in").split(Named.as("s-"))
                .branch((k, v) -> true, Branched.as("one"))
                .branch((k, v) -> true, Branched.withConsumer(s -> s.to("two")))
                .defaultBranch().values().forEach(s -> s.to("rest")));
        program("split without names", b -> stream(b, "in").split().branch((k, v) -> true)
                .branch((k, v) -> false).noDefaultBranch().values().forEach(s -> s.to("out")));
        program("repartitioned", b -> newKeys(b, "in").repartition().to("out"));
        program("repartitioned with a name", b -> stream(b, "in")
                .repartition(Repartitioned.as("x")).groupByKey().count());
        program("processors", b -> {
            b.addStateStore(Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore("store"),
                    Serdes.String(), Serdes.String()));
            stream(b, "in").process(Passing::new, "store").process(Passing::new, Named.as("p"))
                    .groupByKey().count();
        });
        program("the same topic twice", b -> {
            stream(b, "in").to("one");
            stream(b, "in").to("two");
        });
        program("the same topic as stream and table", b -> {
            stream(b, "in").to("one");
            b.table("in").toStream().to("two");
        });
        program("topics that overlap", b -> {
            b.stream(List.of("a", "b")).to("one");
            b.stream("a").to("two");
        });
    }

    private void tables() {
        program("table", b -> b.table("in").toStream().to("out"));
        program("table with a store", b -> b.table("in", Materialized.as("store"))
                .toStream((k, v) -> k).to("out"));
        program("named table", b -> b.table("in", Consumed.as("t")).toStream(Named.as("s"))
                .to("out"));
        program("global table", b -> b.globalTable("in"));
        program("global table with a store", b -> b.globalTable("in", Materialized.as("store")));
        program("global store", b -> b.addGlobalStore(Stores.keyValueStoreBuilder(
                Stores.inMemoryKeyValueStore("store"), Serdes.String(), Serdes.String())
                .withLoggingDisabled(), "in", Consumed.<String, String>with(null, null),
                () -> new Processor<String, String, Void, Void>() {
                    @Override
                    public void process(Record<String, String> record) {
                    }
                }));
        program("steps of tables", b -> table(b, "in").filter((k, v) -> true)
                .mapValues(v -> v).filterNot((k, v) -> true, Materialized.as("f"))
                .mapValues(v -> v, Materialized.with(null, null)).toStream().to("out"));
        program("table of a stream", b -> newKeys(b, "in").toTable().toStream().to("out"));
        program("named table of a stream", b -> stream(b, "in")
                .toTable(Named.as("t"), Materialized.as("store")).toStream().to("out"));
        program("suppressed", b -> table(b, "in").suppress(Suppressed.untilTimeLimit(
                Duration.ofMillis(5), Suppressed.BufferConfig.unbounded())).toStream().to("out"));
        program("windows suppressed", b -> stream(b, "in").groupByKey().windowedBy(WINDOWS).count()
                .filter((k, v) -> true).suppress(Suppressed.untilWindowCloses(
                        Suppressed.BufferConfig.unbounded()).withName("s")).toStream().to("out"));
        program("suppressed without windows", b -> stream(b, "in").groupByKey().count()
                .toStream().groupByKey().reduce(Long::sum).toStream().to("out"));
        program("grouped table", b -> table(b, "in").groupBy(KeyValue::pair).count()
                .toStream().to("out"));
        program("grouped table with names", b -> {
            var group = table(b, "in").groupBy(KeyValue::pair, Grouped.as("g"));
            group.count(Named.as("c"), Materialized.as("one"));
            group.reduce((x, y) -> x, (x, y) -> y);
            group.aggregate(() -> "", (k, v, a) -> a, (k, v, a) -> a, Materialized.as("two"));
        });
    }

    private void aggregations() {
        program("count", b -> stream(b, "in").groupByKey().count().toStream().to("out"));
        program("count of new keys", b -> stream(b, "in").groupBy((k, v) -> v)
                .count(Materialized.as("store")).toStream().to("out"));
        program("one group, several results", b -> {
            KGroupedStream<String, String> group = stream(b, "in").groupBy((k, v) -> v);
            group.count();
            group.reduce((x, y) -> x);
            group.aggregate(() -> "", (k, v, a) -> a, Named.as("agg"), Materialized.as("store"));
        });
        program("one named group, several results", b -> {
            KGroupedStream<String, String> group =
                    stream(b, "in").groupBy((k, v) -> v, Grouped.as("g"));
            group.count();
            group.windowedBy(WINDOWS).count();
            group.windowedBy(SessionWindows.ofInactivityGapWithNoGrace(Duration.ofMillis(5)))
                    .reduce((x, y) -> x);
            group.windowedBy(SlidingWindows.ofTimeDifferenceWithNoGrace(Duration.ofMillis(5)))
                    .count(Named.as("sliding"));
        });
        program("cogroup", b -> newKeys(b, "a").groupByKey().cogroup((k, v, a) -> a + v)
                .cogroup(stream(b, "b").groupByKey(), (k, v, a) -> a + v).aggregate(() -> "")
                .toStream().to("out"));
        program("cogroup with names", b -> newKeys(b, "a").groupByKey(Grouped.as("ga"))
                .cogroup((k, v, a) -> a + v)
                .cogroup(newKeys(b, "b").groupByKey(Grouped.as("gb")), (k, v, a) -> a + v)
                .windowedBy(WINDOWS).aggregate(() -> "", Named.as("c"), Materialized.as("store")));
        program("windowed output", b -> stream(b, "in").groupByKey(
                Grouped.with(Serdes.String(), Serdes.String())).windowedBy(WINDOWS).count()
                .toStream().to("out"));
    }

    private void joins() {
        program("streams", b -> stream(b, "a").join(stream(b, "b"), (x, y) -> x, JOIN).to("out"));
        program("streams with new keys, left", b -> newKeys(b, "a")
                .leftJoin(newKeys(b, "b"), (x, y) -> x, JOIN).to("out"));
        program("streams, outer, with names", b -> newKeys(b, "a").outerJoin(newKeys(b, "b"),
                (x, y) -> x, JOIN, StreamJoined.<String, String, String>as("store").withName("j"))
                .to("out"));
        program("streams, left, with a store's name", b -> stream(b, "a").leftJoin(stream(b, "b"),
                (x, y) -> x, JOIN, StreamJoined.as("store")).to("out"));
        program("one stream, joined twice", b -> {
            KStream<String, String> left = newKeys(b, "a");
            left.join(stream(b, "b"), (x, y) -> x, JOIN).to("one");
            left.join(stream(b, "c"), (x, y) -> x, JOIN).to("two");
            left.join(table(b, "t"), (x, y) -> x).to("three");
        });
        program("a stream with itself", b -> {
            KStream<String, String> self = stream(b, "a");
            self.join(self, (x, y) -> x, JOIN).to("out");
        });
        program("stream and table", b -> newKeys(b, "a").join(table(b, "t"), (x, y) -> x)
                .groupByKey().count());
        program("stream and table with names", b -> newKeys(b, "a").leftJoin(table(b, "t"),
                (x, y) -> x, Joined.as("j")).to("out"));
        program("stream and global table", b -> newKeys(b, "a").join(b.globalTable("t"),
                (k, v) -> k, (x, y) -> x).leftJoin(b.globalTable("u"), (k, v) -> k, (x, y) -> x)
                .groupByKey().count());
        program("tables", b -> table(b, "a").join(table(b, "b"), (x, y) -> x)
                .leftJoin(table(b, "c").mapValues(v -> v), (x, y) -> x, Materialized.as("store"))
                .outerJoin(table(b, "d"), (x, y) -> x, Named.as("n")).toStream().to("out"));
        program("by foreign key", b -> table(b, "a").join(table(b, "b"), v -> v, (x, y) -> x)
                .toStream().to("out"));
        program("by foreign key, with names", b -> table(b, "a").leftJoin(table(b, "b"), v -> v,
                (x, y) -> x, TableJoined.as("fk"), Materialized.as("store")).toStream().to("out"));
    }

    private void optimized() {
        optimized("several repartitions", b -> {
            KStream<String, String> keyed = newKeys(b, "in");
            keyed.groupByKey().count().toStream().to("one");
            keyed.filter((k, v) -> true).groupByKey().reduce((x, y) -> x).toStream().to("two");
            keyed.mapValues(v -> v).groupByKey().count().toStream().to("three");
            keyed.join(stream(b, "b"), (x, y) -> x, JOIN).to("four");
        });
        optimized("repartitions with names", b -> {
            KStream<String, String> keyed = newKeys(b, "in");
            keyed.groupByKey(Grouped.as("g")).count().toStream().to("one");
            keyed.peek((k, v) -> { }).groupByKey(Grouped.as("h")).count().toStream().to("two");
        });
        optimized("merged streams", b -> {
            KStream<String, String> merged = newKeys(b, "a").merge(newKeys(b, "b"));
            merged.groupByKey().count().toStream().to("one");
            merged.groupByKey().reduce((x, y) -> x).toStream().to("two");
        });
        optimized("processors", b -> newKeys(b, "in").process(Passing::new).groupByKey().count());
        optimized("table", b -> b.table("in", Materialized.as("store")).toStream().to("out"));
        optimized("a stream with itself", b -> {
            KStream<String, String> self = stream(b, "a");
            self.join(self, (x, y) -> x, JOIN).to("out");
            self.join(self.filter((k, v) -> true), (x, y) -> x, JOIN).to("two");
        });
    }
}
