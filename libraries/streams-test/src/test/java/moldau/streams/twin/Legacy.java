package moldau.streams.twin;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.TestInputTopic;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.kstream.EmitStrategy;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.kstream.internals.SessionWindow;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;
import org.apache.kafka.streams.state.DslWindowParams;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.SessionStore;
import org.apache.kafka.streams.state.Stores;
import org.apache.kafka.streams.state.TimestampedKeyValueStore;
import org.apache.kafka.streams.state.TimestampedWindowStore;
import org.apache.kafka.streams.state.ValueAndTimestamp;
import org.apache.kafka.streams.state.ValueTimestampHeaders;
import org.apache.kafka.streams.state.VersionedKeyValueStore;
import org.apache.kafka.streams.state.WindowStore;

/// A program with a store of each kind on disk. Given a number, it fills them and leaves a copy of
/// its state directory; given 0, it says what it finds in that copy.
public final class Legacy implements BiFunction<Path, Long, List<String>> {
    private static final Duration RETENTION = Duration.ofSeconds(300);
    private static final Duration SIZE = Duration.ofSeconds(10);
    private static final List<String> KEYS = List.of("a", "ab", "b");

    @Override
    public List<String> apply(Path directory, Long records) {
        Properties config = new Properties();
        config.put(StreamsConfig.APPLICATION_ID_CONFIG, "legacy");
        config.put(StreamsConfig.STATE_DIR_CONFIG, directory.toString());
        try (TopologyTestDriver driver = new TopologyTestDriver(topology(), config)) {
            if (records == 0) return found(driver);
            TestInputTopic<String, String> in = driver.createInputTopic(
                    "in", new StringSerializer(), new StringSerializer());
            for (int i = 0; i < records; i++) {
                in.pipeInput(KEYS.get(i % KEYS.size()), "v" + i, 7_000L * i);
            }
            List<String> found = found(driver);
            for (StateStore store : driver.getAllStateStores().values()) store.close();
            copy(directory.resolve("legacy"), directory.resolve("left").resolve("legacy"));
            return found;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> all = Files.walk(from)) {
            for (Path each : all.toList()) {
                Path target = to.resolve(from.relativize(each).toString());
                if (Files.isDirectory(each)) Files.createDirectories(target);
                else Files.copy(each, target);
            }
        }
    }

    private static Topology topology() {
        Serde<String> text = Serdes.String();
        Topology topology = new Topology();
        topology.addSource("source", new StringDeserializer(), new StringDeserializer(), "in");
        topology.addProcessor("fill", Fill::new, "source");
        topology.addStateStore(Stores.keyValueStoreBuilder(
                Stores.persistentKeyValueStore("values"), text, text), "fill");
        topology.addStateStore(Stores.timestampedKeyValueStoreBuilder(
                Stores.persistentTimestampedKeyValueStore("timed"), text, text), "fill");
        topology.addStateStore(Stores.timestampedKeyValueStoreBuilder(
                Stores.persistentKeyValueStore("untimed"), text, text), "fill");
        topology.addStateStore(Stores.timestampedWindowStoreWithHeadersBuilder(
                Stores.persistentTimestampedWindowStore("headless", RETENTION, SIZE, false), text, text), "fill");
        topology.addStateStore(Stores.windowStoreBuilder(Stores.persistentWindowStore(
                "windows", RETENTION, SIZE, false), text, text), "fill");
        topology.addStateStore(Stores.sessionStoreBuilder(
                Stores.persistentSessionStore("sessions", RETENTION), text, text), "fill");
        topology.addStateStore(Stores.versionedKeyValueStoreBuilder(
                Stores.persistentVersionedKeyValueStore("versions", RETENTION), text, text),
                "fill");
        topology.addStateStore(Stores.timestampedWindowStoreBuilder(
                BuiltInDslStoreSuppliers.ROCKS_DB.windowStore(new DslWindowParams("closing",
                        RETENTION, SIZE, false, EmitStrategy.onWindowClose(), true, true)),
                text, text), "fill");
        return topology;
    }

    private static final class Fill extends ContextualProcessor<String, String, Void, Void> {
        @Override
        public void process(Record<String, String> record) {
            String key = record.key();
            String value = record.value();
            long time = record.timestamp();
            long start = time / 10_000 * 10_000;
            KeyValueStore<String, String> values = context().getStateStore("values");
            values.put(key, value);
            TimestampedKeyValueStore<String, String> timed = context().getStateStore("timed");
            timed.put(key, ValueAndTimestamp.make(value, time));
            TimestampedKeyValueStore<String, String> untimed = context().getStateStore("untimed");
            untimed.put(key, ValueAndTimestamp.make(value, time));
            WindowStore<String, ValueTimestampHeaders<String>> headless = context().getStateStore("headless");
            headless.put(key, ValueTimestampHeaders.make(value, time, record.headers()), start);
            WindowStore<String, String> windows = context().getStateStore("windows");
            windows.put(key, value, start);
            SessionStore<String, String> sessions = context().getStateStore("sessions");
            sessions.put(new Windowed<>(key, new SessionWindow(start, time)), value);
            VersionedKeyValueStore<String, String> versions = context().getStateStore("versions");
            versions.put(key, value, time);
            TimestampedWindowStore<String, String> closing = context().getStateStore("closing");
            closing.put(key, ValueAndTimestamp.make(value, time), start);
        }
    }

    private static List<String> found(TopologyTestDriver driver) {
        List<String> found = new ArrayList<>();
        all(found, driver.<String, String>getKeyValueStore("values").all());
        all(found, driver.<String, String>getTimestampedKeyValueStore("timed").all());
        all(found, driver.<String, String>getWindowStore("windows").all());
        all(found, driver.<String, String>getTimestampedWindowStore("closing").all());
        all(found, driver.<String, String>getTimestampedKeyValueStore("untimed").all());
        all(found, driver.<String, String>getTimestampedWindowStore("headless").all());
        for (String key : KEYS) {
            all(found, driver.<String, String>getSessionStore("sessions").fetch(key));
            for (long time = 0; time < 400_000; time += 50_000) {
                found.add(key + "@" + time + " " + driver.<String, String>
                        getVersionedKeyValueStore("versions").get(key, time));
            }
        }
        return found;
    }

    private static void all(List<String> said, KeyValueIterator<?, ?> found) {
        try (found) {
            while (found.hasNext()) said.add(found.next().toString());
        }
    }
}
