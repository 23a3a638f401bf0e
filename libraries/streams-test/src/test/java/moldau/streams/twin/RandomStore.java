package moldau.streams.twin;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Properties;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.TestInputTopic;
import org.apache.kafka.streams.TestOutputTopic;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.kstream.EmitStrategy;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.kstream.internals.SessionWindow;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;
import org.apache.kafka.streams.state.DslSessionParams;
import org.apache.kafka.streams.state.DslWindowParams;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.SessionStore;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.Stores;
import org.apache.kafka.streams.state.ValueAndTimestamp;
import org.apache.kafka.streams.state.VersionedKeyValueStore;
import org.apache.kafka.streams.state.WindowStore;
import org.apache.kafka.streams.test.TestRecord;

/// Does random things to a store of a random kind and says what it answered, and what went into its
/// changelog.
public final class RandomStore implements Function<Long, List<String>> {
    private static final long RETENTION_MS = 100_000;
    private static final long SIZE_MS = 10_000;
    private static final int STEPS = 60;

    private List<String> said;
    private boolean duplicates;
    /// Whether open iterators must show writes to other entries alike. See "a store is written" in `differences.md`.
    private boolean writesAhead;
    /// Sessions have 0, 1 or 2 times this length. It is 0 where Apache's store would return sessions with the same end
    /// twice. See "a cached in-memory session store" in `differences.md`.
    private long sessionStepMs;
    private Random random;
    private long now;
    private int requeued;

    @Override
    public List<String> apply(Long seed) {
        random = new Random(new SplittableRandom(seed).nextLong());
        said = new ArrayList<>();
        now = 100_000;
        requeued = 10_000;
        Kind kind = Kind.values()[(int) (seed % Kind.values().length)];
        boolean disk = random.nextBoolean();
        boolean cached = kind.canWait() && random.nextBoolean();
        StoreBuilder<?> store = store(kind, disk);
        if (cached) store.withCachingEnabled();
        writesAhead = !cached && kind.canWait() && (disk || kind == Kind.VALUES || kind == Kind.TIMESTAMPED);
        sessionStepMs = cached && !disk ? 0 : 5_000;
        Topology topology = new Topology();
        topology.addSource("source", new StringDeserializer(), new StringDeserializer(), "in");
        topology.addProcessor("play", () -> new Player(kind), "source");
        topology.addStateStore(store, "play");
        Properties config = new Properties();
        config.put(StreamsConfig.APPLICATION_ID_CONFIG, "random-" + seed);
        config.put(StreamsConfig.STATE_DIR_CONFIG, System.getProperty("java.io.tmpdir")
                + "/random-store-" + ProcessHandle.current().pid() + "-"
                + Topology.class.getName().hashCode());
        said.add(kind + (disk ? " on disk" : "") + (cached ? " with a cache" : ""));
        duplicates = kind == Kind.DUPLICATES;
        try (TopologyTestDriver driver = new TopologyTestDriver(topology, config)) {
            TestInputTopic<String, String> in = driver.createInputTopic(
                    "in", new StringSerializer(), new StringSerializer());
            for (int i = 0; i < STEPS; i++) {
                now += random.nextInt(10) == 0 ? random.nextInt(150_000) : random.nextInt(8_000);
                in.pipeInput("k", "v" + i, now);
            }
            changelog(driver, "random-" + seed + "-s-changelog", kind);
        }
        return said;
    }

    private void changelog(TopologyTestDriver driver, String topic, Kind kind) {
        if (!driver.producedTopicNames().contains(topic)) return;
        TestOutputTopic<byte[], byte[]> log = driver.createOutputTopic(
                topic, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        List<TestRecord<byte[], byte[]>> records = log.readRecordsToList();
        for (TestRecord<byte[], byte[]> each : kind == Kind.VERSIONS ? Versions.of(records, RETENTION_MS) : records) {
            said.add("log " + hex(each.key()) + " " + hex(each.value()) + " " + each.timestamp()
                    + " " + each.headers().toArray().length);
        }
    }

    private static String hex(byte[] bytes) {
        return bytes == null ? "null" : HexFormat.of().formatHex(bytes);
    }

    private enum Kind {
        VALUES, TIMESTAMPED, WINDOWS, TIMESTAMPED_WINDOWS, DUPLICATES, SESSIONS, VERSIONS,
        CLOSING_WINDOWS, CLOSING_SESSIONS;

        /// Whether changes may wait in a cache.
        boolean canWait() {
            return ordinal() < VERSIONS.ordinal();
        }
    }

    private static StoreBuilder<?> store(Kind kind, boolean disk) {
        Duration retention = Duration.ofMillis(RETENTION_MS);
        Duration size = Duration.ofMillis(SIZE_MS);
        Serde<String> text = Serdes.String();
        return switch (kind) {
            case VALUES -> Stores.keyValueStoreBuilder(disk ? Stores.persistentKeyValueStore("s")
                    : Stores.inMemoryKeyValueStore("s"), text, text);
            case TIMESTAMPED -> Stores.timestampedKeyValueStoreBuilder(disk
                    ? Stores.persistentTimestampedKeyValueStore("s")
                    : Stores.inMemoryKeyValueStore("s"), text, text);
            case WINDOWS -> Stores.windowStoreBuilder(disk
                    ? Stores.persistentWindowStore("s", retention, size, false)
                    : Stores.inMemoryWindowStore("s", retention, size, false), text, text);
            case TIMESTAMPED_WINDOWS -> Stores.timestampedWindowStoreBuilder(disk
                    ? Stores.persistentTimestampedWindowStore("s", retention, size, false)
                    : Stores.inMemoryWindowStore("s", retention, size, false), text, text);
            case DUPLICATES -> Stores.windowStoreBuilder(disk
                    ? Stores.persistentWindowStore("s", retention, size, true)
                    : Stores.inMemoryWindowStore("s", retention, size, true), text, text);
            case SESSIONS -> Stores.sessionStoreBuilder(disk
                    ? Stores.persistentSessionStore("s", retention)
                    : Stores.inMemorySessionStore("s", retention), text, text);
            case VERSIONS -> Stores.versionedKeyValueStoreBuilder(
                    Stores.persistentVersionedKeyValueStore("s", retention), text, text);
            case CLOSING_WINDOWS -> Stores.timestampedWindowStoreBuilder(
                    BuiltInDslStoreSuppliers.ROCKS_DB.windowStore(new DslWindowParams(
                            "s", retention, size, false, EmitStrategy.onWindowClose(), disk,
                            true)), text, text);
            case CLOSING_SESSIONS -> Stores.sessionStoreBuilder(
                    BuiltInDslStoreSuppliers.ROCKS_DB.sessionStore(new DslSessionParams(
                            "s", retention, EmitStrategy.onWindowClose())), text, text);
        };
    }

    /// Does a few things with each record.
    private final class Player implements Processor<String, String, Void, Void> {
        private final Kind kind;
        private ProcessorContext<Void, Void> context;

        private Player(Kind kind) {
            this.kind = kind;
        }

        @Override
        public void init(ProcessorContext<Void, Void> context) {
            this.context = context;
        }

        @Override
        public void process(Record<String, String> record) {
            for (int i = random.nextInt(3); i >= 0; i--) {
                switch (kind) {
                    case VALUES -> values(context.getStateStore("s"), text(record));
                    case TIMESTAMPED -> values(context.getStateStore("s"),
                            ValueAndTimestamp.make(text(record), time()));
                    case WINDOWS, DUPLICATES -> windows(context.getStateStore("s"), text(record));
                    case TIMESTAMPED_WINDOWS, CLOSING_WINDOWS -> windows(
                            context.getStateStore("s"),
                            ValueAndTimestamp.make(text(record), time()));
                    case SESSIONS, CLOSING_SESSIONS -> sessions(
                            context.getStateStore("s"), text(record));
                    case VERSIONS -> versions(
                            context.getStateStore("s"), text(record));
                }
            }
        }

        private String text(Record<String, String> record) {
            return random.nextInt(5) == 0 ? null : record.value() + "." + random.nextInt(10);
        }
    }

    private String key() {
        return List.of("a", "aa", "ab", "b", "c").get(random.nextInt(5));
    }

    /// A time around now, in steps so that some meet.
    private long time() {
        return Math.max(0, now - random.nextInt(130) * 1_000L) / 5_000 * 5_000;
    }

    private <V> void values(KeyValueStore<String, V> store, V value) {
        switch (random.nextInt(12)) {
            case 0, 1, 2 -> store.put(key(), value);
            case 9 -> walk("writing", store.all(), at -> store.put(writesAhead ? key() : at, value));
            case 10 -> walk("writing back", store.reverseAll(), at -> store.put(writesAhead ? key() : at, value));
            case 11 -> walk("requeueing", store.all(), at -> store.putIfAbsent("z" + ++requeued, store.delete(at)));
            case 3 -> said.add("delete " + store.delete(key()));
            case 4 -> said.add("ifAbsent " + store.putIfAbsent(key(), value));
            case 5 -> said.add("get " + store.get(key()));
            case 6 -> all("range", store.range("a", key()));
            case 7 -> all("reverse", store.reverseAll());
            default -> all("prefix", store.prefixScan("a", new StringSerializer()));
        }
    }

    private void all(String what, KeyValueIterator<?, ?> found) {
        walk(what, found, _ -> { });
    }

    /// @param write changes the store after each entry, while the iterator is open
    private <K> void walk(String what, KeyValueIterator<K, ?> found, Consumer<K> write) {
        StringBuilder text = new StringBuilder(what);
        try (found) {
            for (int count = 0; found.hasNext(); count++) {
                if (count > 100 * STEPS) throw new AssertionError(what + " does not end");
                KeyValue<K, ?> next = found.next();
                // Apache's caches show deleted entries backwards.
                if (next.value == null) continue;
                text.append(' ').append(next);
                write.accept(next.key);
            }
        }
        said.add(text.toString());
    }

    private <V> void windows(WindowStore<String, V> store, V value) {
        switch (random.nextInt(10)) {
            case 0, 1, 2, 3 -> store.put(key(), value, time());
            case 9 -> walk("writing", store.fetchAll(time(), now), at -> {
                if (!duplicates) store.put(writesAhead ? key() : at.key(), value, at.window().start());
            });
            // Of several values at one time, none is the one.
            case 4 -> said.add("fetch " + (duplicates ? "" : store.fetch(key(), time())));
            case 5 -> all("one", store.fetch(key(), time(), now));
            case 6 -> all("back", store.backwardFetch(key(), time(), now));
            case 7 -> all("all", store.fetchAll(time(), now));
            default -> all("keys", store.fetch("a", key(), time(), now));
        }
    }

    private void sessions(SessionStore<String, String> store, String value) {
        long start = time();
        switch (random.nextInt(9)) {
            case 8 -> walk("writing", store.findSessions("a", "c", start, now),
                    at -> store.put(writesAhead ? new Windowed<>(key(), at.window()) : at, value));
            case 0, 1, 2, 3 -> store.put(new Windowed<>(key(),
                    new SessionWindow(start, start + random.nextInt(3) * sessionStepMs)), value);
            case 4 -> all("find", store.findSessions(key(), start, now));
            case 5 -> all("keys", store.findSessions("a", key(), start, now));
            case 6 -> all("fetch", store.fetch(key()));
            default -> said.add("session " + store.fetchSession(key(), start, start + sessionStepMs));
        }
    }

    private void versions(VersionedKeyValueStore<String, String> store, String value) {
        switch (random.nextInt(7)) {
            case 0, 1, 2, 3 -> said.add("put " + store.put(key(), value, time()));
            case 4 -> said.add("delete " + store.delete(key(), time()));
            case 5 -> said.add("get " + store.get(key()));
            default -> said.add("as of " + store.get(key(), time()));
        }
    }
}
