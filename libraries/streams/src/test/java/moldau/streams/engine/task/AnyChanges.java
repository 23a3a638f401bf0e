package moldau.streams.engine.task;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import moldau.streams.Topology;
import moldau.streams.kstream.Windowed;
import moldau.streams.kstream.internals.SessionWindow;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.api.ContextualProcessor;
import moldau.streams.processor.api.Record;
import moldau.streams.state.KeyValueStore;
import moldau.streams.state.SessionStore;
import moldau.streams.state.StoreBuilder;
import moldau.streams.state.Stores;
import moldau.streams.state.VersionedKeyValueStore;
import moldau.streams.state.WindowStore;

/// A processor that changes all four kinds of stores on disk at random. The value of a record is the seed.
final class AnyChanges extends ContextualProcessor<String, String, Void, Void> {
    private static final int KEYS = 8;
    private static final Duration RETENTION = Duration.ofMinutes(2);
    private static final int LATE_MS = 50_000;

    static Topology topology(boolean isCached) {
        Topology topology = new Topology().addSource("in", "a").addProcessor("any", AnyChanges::new, "in");
        for (StoreBuilder<?> each : List.of(
                Stores.keyValueStoreBuilder(Stores.persistentKeyValueStore("keys"), null, null),
                Stores.windowStoreBuilder(
                        Stores.persistentWindowStore("windows", RETENTION, Duration.ofSeconds(10), false), null, null),
                Stores.sessionStoreBuilder(Stores.persistentSessionStore("sessions", RETENTION), null, null))) {
            if (isCached) each.withCachingEnabled();
            topology.addStateStore(each, "any");
        }
        return topology.addStateStore(Stores.versionedKeyValueStoreBuilder(
                Stores.persistentVersionedKeyValueStore("versions", RETENTION), null, null), "any");
    }

    @Override
    public void process(Record<String, String> record) {
        Random random = new Random(Long.parseLong(record.value()));
        KeyValueStore<String, String> keys = context().getStateStore("keys");
        WindowStore<String, String> windows = context().getStateStore("windows");
        SessionStore<String, String> sessions = context().getStateStore("sessions");
        VersionedKeyValueStore<String, String> versions = context().getStateStore("versions");
        for (int left = random.nextInt(6); left >= 0; left--) {
            String key = "k" + random.nextInt(KEYS);
            String value = random.nextInt(4) == 0 ? null : "v" + random.nextInt(1_000);
            long time = (record.timestamp() - random.nextInt(LATE_MS)) / 10_000 * 10_000;
            switch (random.nextInt(4)) {
                case 0 -> keys.put(key, value);
                case 1 -> windows.put(key, value, time);
                case 2 -> sessions.put(new Windowed<>(key, new SessionWindow(time, time)), value);
                default -> versions.put(key, value, time);
            }
        }
    }

    /// All that the stores promise to have: what has expired may be there or not.
    @SuppressWarnings("unchecked")
    static List<String> content(StreamTask of, long nowMs) {
        Map<String, StateStore> stores = of.stateStores();
        long from = nowMs - RETENTION.toMillis() + 1;
        List<String> all = new ArrayList<>();
        try (var keys = ((KeyValueStore<String, String>) stores.get("keys")).all();
                var windows = ((WindowStore<String, String>) stores.get("windows")).all();
                var sessions = ((SessionStore<String, String>) stores.get("sessions")).fetch("k0", "k9")) {
            keys.forEachRemaining(each -> all.add("key " + each));
            windows.forEachRemaining(each -> all.add(each.key.window().start() < from ? "" : "window " + each));
            sessions.forEachRemaining(each -> all.add(each.key.window().end() < from ? "" : "session " + each));
        }
        var versions = (VersionedKeyValueStore<String, String>) stores.get("versions");
        for (int key = 0; key < KEYS; key++) {
            for (long at = from; at <= nowMs; at += 10_000) all.add(key + " " + versions.get("k" + key, at));
        }
        all.removeIf(String::isEmpty);
        return all;
    }
}
