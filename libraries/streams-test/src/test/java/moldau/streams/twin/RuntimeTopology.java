package moldau.streams.twin;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.locks.LockSupport;
import moldau.streams.twin.RuntimePlan.Part;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.AutoOffsetReset;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyConfig;
import org.apache.kafka.streams.errors.TaskMigratedException;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.EmitStrategy;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.Suppressed;
import org.apache.kafka.streams.kstream.TimeWindowedKStream;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.processor.PunctuationType;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.Stores;
import org.apache.kafka.streams.state.WindowStore;

/// The program of a [RuntimePlan]. The value of an event is `TIME:NUMBER:MARK`. All results go to one topic.
final class RuntimeTopology {
    static final String NAMES = "names";
    static final String NOTHING = "0 0";

    private final RuntimePlan plan;
    private final Properties settings;
    private final RuntimeWitness witness;
    private final StreamsBuilder builder;
    private final String prefix;
    private final KStream<String, String> events;
    private KTable<String, String> table;

    static final class Crash extends RuntimeException {}

    RuntimeTopology(RuntimePlan plan, Properties settings, RuntimeWitness witness) {
        this.plan = plan;
        this.settings = settings;
        this.witness = witness;
        this.builder = new StreamsBuilder(new TopologyConfig(new StreamsConfig(settings)));
        this.prefix = settings.get("application.id") + ".";
        this.events = builder.stream(prefix + "events", fromStart()).peek((_, value) -> {
            boolean isFirst = witness.processes("events", value);
            if (isFirst && value.endsWith(RuntimePlan.CRASH)) throw new Crash();
            if (isFirst && value.endsWith(RuntimePlan.RESTART)) throw new TaskMigratedException("planned");
            if (value.endsWith(RuntimePlan.SLOW)) LockSupport.parkNanos(5_000_000);
        });
    }

    private static Consumed<String, String> fromStart() {
        return Consumed.with(AutoOffsetReset.earliest());
    }

    Topology build() {
        for (Part each : plan.parts) results(each).selectKey((key, _) -> each + " " + key).to(prefix + "results");
        return builder.build(settings);
    }

    private KStream<String, String> results(Part part) {
        Duration window = Duration.ofMillis(plan.windowMs);
        Duration grace = Duration.ofMillis(plan.graceMs);
        return switch (part) {
            case TOTALS -> events.groupByKey().aggregate(() -> NOTHING, RuntimeTopology::appended).toStream();
            case WINDOWS -> flat(windowed(window, grace).aggregate(() -> NOTHING, RuntimeTopology::appended));
            case SUPPRESSED -> flat(windowed(window, grace).aggregate(() -> NOTHING, RuntimeTopology::appended)
                    .suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded())));
            // With the default retention, Apache's library may drop a window from the store before it emits it.
            case CLOSED_WINDOWS -> flat(windowed(window, grace).emitStrategy(EmitStrategy.onWindowClose())
                    .aggregate(() -> NOTHING, RuntimeTopology::appended,
                            Materialized.<String, String, WindowStore<Bytes, byte[]>>with(null, null)
                                    .withRetention(window.multipliedBy(20).plusHours(1))));
            case SESSIONS -> flat(events.groupByKey()
                    .windowedBy(SessionWindows.ofInactivityGapAndGrace(window.dividedBy(8), grace))
                    .aggregate(() -> NOTHING, RuntimeTopology::added, (_, one, other) -> sum(one, other, 1)));
            case REPARTITIONED -> events.selectKey((_, value) -> "group" + number(value) % 5).repartition()
                    .peek((_, value) -> witness.processes("repartitioned", value))
                    .groupByKey().aggregate(() -> NOTHING, RuntimeTopology::added).toStream();
            case REGROUPED -> table().groupBy((_, value) -> KeyValue.pair("group" + number(value) % 5, value))
                    .aggregate(() -> NOTHING, RuntimeTopology::added,
                            (_, value, total) -> sum(total, "1 " + number(value), -1))
                    .toStream().mapValues(total -> total.equals(NOTHING) ? null : total);
            case TABLE_JOIN -> events.leftJoin(table(), RuntimeTopology::pair);
            case GLOBAL_JOIN -> events.leftJoin(builder.<String, String>globalTable(
                    prefix + "global", Materialized.as(NAMES)), (key, _) -> key, RuntimeTopology::pair);
            case STREAM_JOIN -> side(0).outerJoin(side(1), RuntimeTopology::pair,
                    JoinWindows.ofTimeDifferenceAndGrace(Duration.ofMillis(plan.joinMs()), grace));
            case PUNCTUATORS -> {
                builder.addStateStore(Stores.keyValueStoreBuilder(plan.isHopping
                        ? Stores.persistentKeyValueStore(Timers.STORE) : Stores.inMemoryKeyValueStore(Timers.STORE),
                        Serdes.String(), Serdes.String()).withCachingEnabled());
                yield events.process(Timers::new, Timers.STORE);
            }
            case RETENTION -> builder.<String, String>stream(prefix + "expiring",
                            Consumed.with(plan.skipsToEnd ? AutoOffsetReset.latest() : AutoOffsetReset.earliest()))
                    .peek((key, _) -> {
                        if (key.equals("gate")) witness.waitAtGate();
                    })
                    .filter((key, _) -> key.equals("kept")).peek((_, value) -> witness.processes("kept", value));
        };
    }

    private TimeWindowedKStream<String, String> windowed(Duration size, Duration grace) {
        // Without a key serde here, suppress would take the default one for its windowed keys.
        return events.groupByKey(Grouped.with(Serdes.String(), Serdes.String()))
                .windowedBy(TimeWindows.ofSizeAndGrace(size, grace).advanceBy(size.dividedBy(plan.isHopping ? 2 : 1)));
    }

    private static KStream<String, String> flat(KTable<Windowed<String>, String> windows) {
        return windows.toStream((key, _) -> key.key() + " " + key.window().start() + " " + key.window().end());
    }

    private KTable<String, String> table() {
        if (table == null) table = builder.table(prefix + "table", fromStart());
        return table;
    }

    /// One event in ten is on each side. The last events are on the first, and close the windows before them.
    private KStream<String, String> side(int side) {
        return events.filterNot((_, value) -> value.contains(RuntimePlan.UNJOINED))
                .filter((_, value) -> value.endsWith(RuntimePlan.LAST) ? side == 0 : number(value) % 10 == side);
    }

    private static String pair(String left, String right) {
        return left + " " + right;
    }

    private static long number(String value) {
        return Long.parseLong(value.split(":")[1]);
    }

    /// A count, and a hash that depends on the order of the events.
    private static String appended(String key, String value, String total) {
        return Long.parseLong(total.split(" ")[0]) + 1 + " " + (total + value).hashCode();
    }

    /// A count and a sum, which do not depend on the order.
    private static String added(String key, String value, String total) {
        return sum(total, "1 " + number(value), 1);
    }

    private static String sum(String one, String other, int sign) {
        String[] first = one.split(" ");
        String[] second = other.split(" ");
        return Long.parseLong(first[0]) + sign * Long.parseLong(second[0]) + " "
                + (Long.parseLong(first[1]) + sign * Long.parseLong(second[1]));
    }

    /// Holds events back until a punctuator of either clock takes them, and reports each minute of stream time.
    private static final class Timers implements Processor<String, String, String, String> {
        static final String STORE = "timers";

        private ProcessorContext<String, String> context;
        private KeyValueStore<String, String> waiting;

        @Override
        public void init(ProcessorContext<String, String> given) {
            context = given;
            waiting = context.getStateStore(STORE);
            context.schedule(Duration.ofMinutes(1), PunctuationType.STREAM_TIME, nowMs -> {
                context.forward(new Record<>("minute " + context.taskId().partition(),
                        "" + nowMs / RuntimePlan.MINUTE_MS, nowMs));
                release("" + (nowMs - RuntimePlan.MINUTE_MS), Integer.MAX_VALUE);
            });
            context.schedule(Duration.ofMillis(400), PunctuationType.WALL_CLOCK_TIME, _ -> release("9", 2));
        }

        @Override
        public void process(Record<String, String> record) {
            if (record.value().endsWith(RuntimePlan.LAST)) release("9", Integer.MAX_VALUE);
            else if (number(record.value()) % 4 == 0) waiting.put(record.value(), record.key());
        }

        private void release(String upTo, int most) {
            List<KeyValue<String, String>> due = new ArrayList<>();
            try (KeyValueIterator<String, String> all = waiting.range("0", upTo)) {
                while (all.hasNext() && due.size() < most) due.add(all.next());
            }
            for (KeyValue<String, String> each : due) {
                waiting.delete(each.key);
                context.forward(new Record<>(each.value, each.key, 0));
            }
        }
    }
}
