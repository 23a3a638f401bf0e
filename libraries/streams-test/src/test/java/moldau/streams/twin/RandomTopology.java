package moldau.streams.twin;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.function.Supplier;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.TopologyConfig;
import org.apache.kafka.streams.kstream.EmitStrategy;
import org.apache.kafka.streams.kstream.GlobalKTable;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.Joined;
import org.apache.kafka.streams.kstream.KGroupedStream;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.SlidingWindows;
import org.apache.kafka.streams.kstream.Suppressed;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.kstream.ValueTransformerWithKey;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.processor.ProcessorContext;
import org.apache.kafka.streams.processor.PunctuationType;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.ProcessorSupplier;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.Stores;

/// A program that a seed makes: some steps of the DSL, each on something that an earlier one made.
/// Keys and values are texts; a value begins with the letter of a key, so that new keys and foreign
/// keys can be taken from it. Written for Apache Kafka Streams; its twin has the same text.
final class RandomTopology {
    static final long HISTORY_MS = 60;
    static final String VERSIONS_CHANGELOG = "-store-u-changelog";

    private static final int VALUE_LENGTH_MAX = 30;

    private final Random random;
    private final boolean hasHistory;
    private final StreamsBuilder builder;
    private final List<String> text;
    private final List<KStream<String, String>> streams = new ArrayList<>();
    private final List<KTable<String, String>> tables = new ArrayList<>();
    private final List<KTable<Windowed<String>, String>> windowed = new ArrayList<>();
    private GlobalKTable<String, String> global;
    private int outputs;
    private boolean emitsOnClose;

    /// @param text gets a line for each step
    RandomTopology(Random random, Properties settings, List<String> text) {
        this.text = text;
        this.random = random;
        this.hasHistory = random.nextInt(12) == 0;
        text.add(hasHistory ? "with a versioned table" : "without versions");
        this.builder = new StreamsBuilder(new TopologyConfig(new StreamsConfig(settings)));
        streams.add(builder.stream("a"));
        streams.add(builder.stream("b"));
        tables.add(random.nextBoolean() ? builder.table("t") : builder.table("t", stored()));
        tables.add(hasHistory ? builder.table("u", Materialized.as(
                Stores.persistentVersionedKeyValueStore("store-u", Duration.ofMillis(HISTORY_MS))))
                : builder.table("u"));
        int steps = 1 + random.nextInt(5);
        for (int i = 0; i < steps; i++) {
            step();
        }
        streams.subList(2, streams.size()).forEach(this::output);
        tables.subList(2, tables.size()).forEach(table -> output(table.toStream()));
        windowed.forEach(table -> output(flat(table)));
        if (outputs == 0) {
            output(tables.get(0).toStream());
        }
    }

    StreamsBuilder builder() {
        return builder;
    }

    /// How many topics it writes: `out-0`, `out-1` and so on.
    int outputs() {
        return outputs;
    }

    private void output(KStream<String, String> stream) {
        stream.to("out-" + outputs++);
    }

    private static KStream<String, String> flat(KTable<Windowed<String>, String> table) {
        return table.toStream((window, value) ->
                window.key() + "@" + window.window().start() + "-" + window.window().end());
    }

    private <T> T any(List<T> all) {
        int index = random.nextInt(all.size());
        text.add("  of " + index);
        return all.get(index);
    }

    private int ms(int from, int to) {
        int ms = from + random.nextInt(to - from + 1);
        text.add("  ms " + ms);
        return ms;
    }

    private Duration between(int from, int to) {
        return Duration.ofMillis(ms(from, to));
    }

    /// Options of a result's store: with or without a cache.
    private <V, S extends StateStore> Materialized<String, V, S> stored() {
        boolean caches = random.nextInt(3) == 0;
        String name = "store-" + text.size();
        text.add("  stored" + (caches ? " with a cache" : "") + " as " + name);
        Materialized<String, V, S> options =
                Materialized.<String, V, S>as(name).withKeySerde(Serdes.String());
        return caches ? options.withCachingEnabled() : options.withCachingDisabled();
    }

    private static String cut(String value) {
        return value.length() <= VALUE_LENGTH_MAX ? value
                : value.substring(0, 8) + "~" + Integer.toHexString(value.hashCode());
    }

    private static String added(String result, String value) {
        return cut(result + "+" + value);
    }

    private static String removed(String result, String value) {
        return cut(result + "-" + value);
    }

    private static String joined(String left, String right) {
        return cut((left == null ? "?" : left) + "&" + right);
    }

    private static String letter(String value) {
        return value == null || value.startsWith("?") ? null : value.substring(0, 1);
    }

    private static boolean odd(String value) {
        return value != null && value.hashCode() % 2 != 0;
    }

    private void step() {
        switch (random.nextInt(10)) {
            case 0, 1 -> stateless();
            case 2 -> folded();
            case 3, 4 -> windows();
            case 5, 6 -> joinedStreams();
            case 7 -> tableStep();
            case 8 -> joinedTables();
            default -> groupedTable();
        }
    }

    /// Marks values with the time of their records.
    private static final class Marking implements ValueTransformerWithKey<String, String, String> {
        private ProcessorContext context;

        @Override
        public void init(ProcessorContext context) {
            this.context = context;
        }

        @Override
        public String transform(String key, String value) {
            return value == null ? null : cut(value + "/" + context.timestamp());
        }

        @Override
        public void close() {
            context = null;
        }
    }

    private KStream<String, String> named(String name, Supplier<KStream<String, String>> made) {
        text.add(name);
        return made.get();
    }

    private void stateless() {
        streams.add(switch (random.nextInt(13)) {
            case 0 -> named("filter", () -> any(streams).filter((k, v) -> odd(v)));
            case 1 -> named("filterNot", () -> any(streams).filterNot((k, v) -> odd(v)));
            case 2 -> named("mapValues", () -> any(streams)
                    .mapValues(v -> v == null ? null : cut(v + "m")));
            case 3 -> named("selectKey", () -> any(streams).selectKey((k, v) -> letter(v)));
            case 4 -> named("map", () -> any(streams).map((k, v) -> KeyValue.pair(k + "x", v)));
            case 5 -> named("flatMap", () -> any(streams).flatMap((k, v) -> odd(v)
                    ? List.of(KeyValue.pair(k, v), KeyValue.pair(letter(v), v)) : List.of()));
            case 6 -> named("flatMapValues", () -> any(streams)
                    .flatMapValues((k, v) -> odd(v) ? List.of(v, cut(v + "f")) : List.of("A0")));
            case 7 -> named("merge", () -> any(streams).merge(any(streams)));
            case 8 -> named("split", () -> any(streams).split().branch((k, v) -> odd(v))
                    .defaultBranch().entrySet().stream().sorted(Map.Entry.comparingByKey())
                    .findFirst().orElseThrow().getValue());
            case 9 -> named("repartition", () -> any(streams).repartition());
            case 10 -> named("process", () -> any(streams).process(Remembering.supplier(
                    "store-" + text.size(), PunctuationType.STREAM_TIME)));
            case 11 -> named("process by the wall clock", () -> any(streams).process(
                    Remembering.supplier("store-" + text.size(), PunctuationType.WALL_CLOCK_TIME)));
            default -> named("toStream", () -> any(tables).toStream());
        });
    }

    private KGroupedStream<String, String> grouped() {
        KStream<String, String> stream = any(streams);
        boolean newKeys = random.nextInt(3) == 0;
        text.add("  grouped" + (newKeys ? " anew" : ""));
        Grouped<String, String> texts = Grouped.with(Serdes.String(), Serdes.String());
        return newKeys ? stream.groupBy((k, v) -> letter(v), texts) : stream.groupByKey(texts);
    }

    private void folded() {
        switch (random.nextInt(5)) {
            case 0 -> {
                text.add("count");
                tables.add(grouped().count(stored()).mapValues(String::valueOf));
            }
            case 1 -> {
                text.add("reduce");
                tables.add(grouped().reduce(RandomTopology::added, stored()));
            }
            case 2 -> {
                text.add("aggregate, deletes some");
                tables.add(grouped().aggregate(() -> "0",
                        (k, v, sum) -> odd(v) && odd(sum) ? null : added(sum, v), stored()));
            }
            case 3 -> {
                text.add("cogroup");
                tables.add(grouped().<String>cogroup((k, v, sum) -> added(sum, v))
                        .cogroup(grouped(), (k, v, sum) -> removed(sum, v))
                        .aggregate(() -> "0", stored()));
            }
            default -> {
                text.add("toTable");
                KStream<String, String> stream = any(streams);
                tables.add(random.nextBoolean() ? stream.toTable() : stream.toTable(stored()));
            }
        }
    }

    private EmitStrategy strategy() {
        emitsOnClose = random.nextInt(3) == 0;
        text.add(emitsOnClose ? "  when closed" : "  with updates");
        return emitsOnClose ? EmitStrategy.onWindowClose() : EmitStrategy.onWindowUpdate();
    }

    /// The store for the last [#strategy]. With the default retention, Apache's loses windows before it emits them.
    private <S extends StateStore> Materialized<String, String, S> windowsStored() {
        Materialized<String, String, S> options = stored();
        return emitsOnClose ? options.withRetention(Duration.ofMinutes(1)) : options;
    }

    /// A store that keeps windows for longer than they need. With the default retention, Apache's forgets a session or
    /// a sliding window in the last millisecond of its grace period.
    private <S extends StateStore> Materialized<String, String, S> keptLong() {
        return this.<String, S>stored().withRetention(Duration.ofMinutes(1));
    }

    /// Groups records whose timestamps are even, and beyond the first sliding window. A window that closes after an odd
    /// time then never has a record in its last millisecond, in which Apache's `suppress` emits it too early.
    private KGroupedStream<String, String> groupedAtEvenTimes() {
        text.add("  at even times");
        ProcessorSupplier<String, String, String, String> rounding = () -> new ContextualProcessor<>() {
            @Override
            public void process(Record<String, String> record) {
                context().forward(record.withTimestamp(record.timestamp() / 2 * 2 + 100));
            }
        };
        return any(streams).process(rounding).groupByKey(Grouped.with(Serdes.String(), Serdes.String()));
    }

    private Duration odd(int from, int to) {
        return Duration.ofMillis(ms(from, to) | 1);
    }

    private Duration even(int from, int to) {
        return Duration.ofMillis(ms(from, to) & ~1);
    }

    private void windows() {
        boolean isSuppressed = random.nextInt(3) == 0;
        KTable<Windowed<String>, String> made = switch (random.nextInt(6)) {
            case 0 -> {
                text.add("tumbling windows");
                yield grouped().windowedBy(TimeWindows.ofSizeAndGrace(
                        between(5, 30), between(0, 20))).emitStrategy(strategy())
                        .reduce(RandomTopology::added, windowsStored());
            }
            case 1 -> {
                text.add("hopping windows");
                yield grouped().windowedBy(TimeWindows.ofSizeAndGrace(
                        Duration.ofMillis(20), between(0, 20)).advanceBy(between(3, 20)))
                        .emitStrategy(strategy()).aggregate(() -> "0",
                                (k, v, sum) -> added(sum, v), windowsStored());
            }
            case 2 -> {
                text.add("sliding windows");
                var sliding = isSuppressed
                        ? groupedAtEvenTimes().windowedBy(
                                SlidingWindows.ofTimeDifferenceAndGrace(odd(1, 20), odd(0, 20)))
                        : grouped().windowedBy(SlidingWindows.ofTimeDifferenceAndGrace(between(1, 20), between(0, 20)));
                yield sliding.emitStrategy(strategy()).aggregate(() -> "0", (k, v, sum) -> added(sum, v), keptLong());
            }
            case 3 -> {
                text.add("sessions");
                var sessions = isSuppressed
                        ? groupedAtEvenTimes().windowedBy(
                                SessionWindows.ofInactivityGapAndGrace(odd(1, 20), even(0, 20)))
                        : grouped().windowedBy(SessionWindows.ofInactivityGapAndGrace(between(1, 20), between(0, 20)));
                yield sessions.emitStrategy(strategy()).aggregate(() -> "0", (k, v, sum) -> added(sum, v),
                        (k, one, two) -> cut(one + "|" + two), keptLong());
            }
            case 4 -> {
                text.add("reduced sessions");
                yield groupedAtEvenTimes().windowedBy(SessionWindows.ofInactivityGapAndGrace(odd(1, 20), even(0, 20)))
                        .reduce(RandomTopology::added, stored());
            }
            default -> {
                text.add("cogrouped windows");
                // No record is late, because Apache's inputs each close the windows at their own time.
                yield grouped().<String>cogroup((k, v, sum) -> added(sum, v))
                        .cogroup(grouped(), (k, v, sum) -> removed(sum, v))
                        .windowedBy(TimeWindows.ofSizeAndGrace(between(5, 30), Duration.ofDays(36_500)))
                        .aggregate(() -> "0", stored());
            }
        };
        if (random.nextInt(4) == 0) {
            text.add("  filtered");
            made = made.filter((k, v) -> odd(v));
        }
        if (isSuppressed) {
            text.add("  suppressed until closed");
            made = made.suppress(
                    Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()));
        }
        windowed.add(made);
    }

    private void joinedStreams() {
        int kind = random.nextInt(8);
        // With a grace period, Apache's left and outer joins give up on a partner that can still come.
        boolean waits = kind >= 1 && kind <= 3;
        JoinWindows windows = JoinWindows.ofTimeDifferenceAndGrace(between(0, 20), between(0, waits ? 0 : 20));
        if (random.nextInt(3) == 0) {
            windows = windows.before(between(0, 30)).after(between(0, 30));
        }
        JoinWindows all = windows;
        streams.add(switch (kind) {
            case 0 -> named("join", () -> any(streams)
                    .join(any(streams), RandomTopology::joined, all));
            case 1, 2 -> named("leftJoin", () -> any(streams)
                    .leftJoin(any(streams), RandomTopology::joined, all));
            case 3 -> named("outerJoin", () -> any(streams)
                    .outerJoin(any(streams), RandomTopology::joined, all));
            case 4 -> named("join with table", () -> hasHistory
                    ? any(streams).join(tables.get(1), RandomTopology::joined,
                            Joined.<String, String, String>as("late-" + text.size())
                                    .withGracePeriod(between(0, 30)))
                    : any(streams).join(any(tables), RandomTopology::joined));
            case 5 -> named("leftJoin with table", () -> any(streams)
                    .leftJoin(any(tables), RandomTopology::joined));
            case 6 -> named("join with global table", () -> any(streams)
                    .join(global(), (k, v) -> letter(v), RandomTopology::joined));
            default -> named("leftJoin with global table", () -> any(streams)
                    .leftJoin(global(), (k, v) -> letter(v), RandomTopology::joined));
        });
    }

    private GlobalKTable<String, String> global() {
        global = global == null ? builder.globalTable("g") : global;
        return global;
    }

    private void tableStep() {
        switch (random.nextInt(6)) {
            case 4 -> {
                text.add("table transformValues");
                tables.add(random.nextBoolean() ? any(tables).transformValues(Marking::new)
                        : any(tables).transformValues(Marking::new, stored()));
            }
            case 0 -> {
                text.add("table filter");
                tables.add(any(tables).filter((k, v) -> odd(v)));
            }
            case 1 -> {
                text.add("table filter, stored");
                tables.add(any(tables).filterNot((k, v) -> odd(v), stored()));
            }
            case 2 -> {
                text.add("table mapValues");
                tables.add(any(tables).mapValues((k, v) -> odd(v) ? null : cut(v + "m")));
            }
            case 3 -> {
                text.add("table mapValues, stored");
                tables.add(any(tables).mapValues(v -> cut(v + "m"), stored()));
            }
            default -> {
                text.add("suppress");
                tables.add(any(tables).suppress(Suppressed.untilTimeLimit(between(0, 30),
                        Suppressed.BufferConfig.maxRecords(1 + random.nextInt(4)))));
            }
        }
    }

    private void joinedTables() {
        boolean stores = random.nextBoolean();
        KTable<String, String> one = any(tables);
        KTable<String, String> two = any(tables);
        tables.add(switch (random.nextInt(5)) {
            case 0 -> {
                text.add("table join");
                yield stores ? one.join(two, RandomTopology::joined, stored())
                        : one.join(two, RandomTopology::joined);
            }
            case 1 -> {
                text.add("table leftJoin");
                yield stores ? one.leftJoin(two, RandomTopology::joined, stored())
                        : one.leftJoin(two, RandomTopology::joined);
            }
            case 2 -> {
                text.add("table outerJoin");
                yield stores ? one.outerJoin(two, RandomTopology::joined, stored())
                        : one.outerJoin(two, RandomTopology::joined);
            }
            case 3 -> {
                text.add("foreign key join");
                yield one.join(two, RandomTopology::letter, RandomTopology::joined,
                        this.<String, KeyValueStore<Bytes, byte[]>>stored());
            }
            default -> {
                text.add("foreign key leftJoin");
                yield one.leftJoin(two, RandomTopology::letter, RandomTopology::joined);
            }
        });
    }

    private void groupedTable() {
        text.add("grouped table");
        var group = any(tables).groupBy((k, v) -> KeyValue.pair(letter(v), v));
        tables.add(switch (random.nextInt(3)) {
            case 0 -> group.count(stored()).mapValues(String::valueOf);
            case 1 -> group.reduce(RandomTopology::added, RandomTopology::removed, stored());
            default -> group.aggregate(() -> "0", (k, v, sum) -> added(sum, v),
                    (k, v, sum) -> removed(sum, v), stored());
        });
    }
}
