package moldau.streams.engine.task;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import moldau.client.common.serialization.Serde;
import moldau.client.common.serialization.Serdes;
import moldau.streams.Topology;
import moldau.streams.engine.store.StoreRewrite;
import moldau.streams.kstream.ForeachProcessor;
import moldau.streams.kstream.Windowed;
import moldau.streams.kstream.internals.SessionWindow;
import moldau.streams.state.KeyValueIterator;
import moldau.streams.state.KeyValueStore;
import moldau.streams.state.SessionStore;
import moldau.streams.state.StoreBuilder;
import moldau.streams.state.Stores;
import moldau.streams.state.VersionedKeyValueStore;
import moldau.streams.state.WindowStore;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A changelog loses its end, and its store is written to it again while it goes on changing. See [Seeds].
class RewrittenStoresTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final int KEYS = 6;
    private static final int TIMES = 4;

    @TempDir
    private File directory;

    private enum Kind { VALUES, WINDOWS, DUPLICATES, SESSIONS, VERSIONS }

    private record Variant(Kind kind, boolean isOnDisk, boolean isCached) {}

    static Stream<Variant> variants() {
        return Stream.of(Kind.values()).flatMap(kind -> kind == Kind.VERSIONS
                ? Stream.of(new Variant(kind, true, false))
                : Stream.of(new Variant(kind, false, false), new Variant(kind, false, true),
                        new Variant(kind, true, true)));
    }

    @ParameterizedTest
    @MethodSource("variants")
    void aRestoreFromTheRepairedChangelogGivesTheSameStore(Variant variant) {
        Seeds.tryEach(variant.isOnDisk ? 2 : 20, variant, random -> {
            try (var mortal = new MortalTask(directory, topology(variant), Map.of())) {
                for (int i = 0; i < 40; i++) change(mortal, random);
                mortal.commit();
                var logged = mortal.bench.logged;
                logged.subList(random.nextInt(logged.size()), logged.size()).clear();

                try (StoreRewrite rewrite = StoreRewrite.of(mortal.task.stateStores().get("s"))) {
                    while (rewrite.logNext()) if (random.nextInt(4) == 0) change(mortal, random);
                    for (var each : mortal.changelog()) {
                        mortal.task.logIfDeleted("s", rewrite, each);
                        if (random.nextInt(8) == 0) change(mortal, random);
                    }
                }
                mortal.commit();
                List<String> before = contents(mortal.store("s"));
                mortal.crash(true);

                assertEquals(before, contents(mortal.store("s")));
            }
        });
    }

    @SuppressWarnings("unchecked")
    private static void change(MortalTask mortal, Random random) {
        String key = "k" + random.nextInt(KEYS);
        String value = random.nextInt(3) == 0 ? null : "v" + random.nextInt(1_000);
        long timeMs = random.nextInt(TIMES);
        switch (mortal.<Object>store("s")) {
            case KeyValueStore<?, ?> it -> ((KeyValueStore<String, String>) it).put(key, value);
            case WindowStore<?, ?> it -> ((WindowStore<String, String>) it).put(key, value, timeMs);
            case SessionStore<?, ?> it ->
                    ((SessionStore<String, String>) it).put(new Windowed<>(key, new SessionWindow(0, timeMs)), value);
            case Object it -> ((VersionedKeyValueStore<String, String>) it).put(key, value, timeMs);
        }
        if (random.nextInt(5) == 0) mortal.commit();
    }

    @SuppressWarnings("unchecked")
    private static List<String> contents(Object store) {
        return switch (store) {
            case KeyValueStore<?, ?> it -> listed(it.all());
            case WindowStore<?, ?> it -> listed(it.all());
            case SessionStore<?, ?> it -> listed(it.fetch(null, null));
            default -> Stream.iterate(0, each -> each + 1).limit(KEYS * TIMES).map(each -> String.valueOf(
                    ((VersionedKeyValueStore<String, String>) store).get("k" + each / TIMES, each % TIMES))).toList();
        };
    }

    private static List<String> listed(KeyValueIterator<?, ?> entries) {
        List<String> all = new ArrayList<>();
        try (entries) {
            entries.forEachRemaining(each -> all.add(each.toString()));
        }
        return all;
    }

    private static Topology topology(Variant variant) {
        Serde<String> text = Serdes.String();
        boolean isOnDisk = variant.isOnDisk;
        boolean duplicates = variant.kind == Kind.DUPLICATES;
        StoreBuilder<?> store = switch (variant.kind) {
            case VALUES -> Stores.keyValueStoreBuilder(
                    isOnDisk ? Stores.persistentKeyValueStore("s") : Stores.inMemoryKeyValueStore("s"), text, text);
            case WINDOWS, DUPLICATES -> Stores.windowStoreBuilder(isOnDisk
                    ? Stores.persistentWindowStore("s", HOUR, HOUR, duplicates)
                    : Stores.inMemoryWindowStore("s", HOUR, HOUR, duplicates), text, text);
            case SESSIONS -> Stores.sessionStoreBuilder(isOnDisk
                    ? Stores.persistentSessionStore("s", HOUR) : Stores.inMemorySessionStore("s", HOUR), text, text);
            case VERSIONS -> Stores.versionedKeyValueStoreBuilder(
                    Stores.persistentVersionedKeyValueStore("s", HOUR, Duration.ofMillis(2)), text, text);
        };
        if (variant.isCached) store.withCachingEnabled();
        return new Topology().addSource("in", "in")
                .addProcessor("idle", () -> new ForeachProcessor<>((_, _) -> { }), "in")
                .addStateStore(store, "idle");
    }
}
