package moldau.streams.engine.task;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import moldau.client.common.serialization.Serdes;
import moldau.streams.Topology;
import moldau.streams.engine.store.Changelog.Content;
import moldau.streams.kstream.Windowed;
import moldau.streams.kstream.internals.SessionWindow;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.api.ContextualProcessor;
import moldau.streams.processor.api.Record;
import moldau.streams.state.SessionStore;
import moldau.streams.state.StoreBuilder;
import moldau.streams.state.Stores;
import moldau.streams.state.WindowStore;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A processor puts entries into windows before and after the times of their records, for weeks of stream time. A store
/// that is restored from the trimmed and compacted changelog equals the lost one, and the changelog does not grow with
/// the history. See [Seeds].
class RestoredWindowsTest {
    private static final long HOUR_MS = 3_600_000;
    private static final Duration RETENTION = Duration.ofHours(30);
    private static final int HOURS = 600;
    /// The retention, the margin and the largest lead, with room for the steps between commits.
    private static final int KEPT_MAX = 250;

    @TempDir
    private File directory;

    @ParameterizedTest
    @EnumSource(names = {"WINDOWS", "SESSIONS", "DUPLICATES"})
    void aRestoredStoreEqualsTheLostOne(Content content) {
        Seeds.tryEach(20, content, random -> {
            boolean searches = random.nextBoolean();
            boolean hasLeads = random.nextBoolean();
            try (var mortal = new MortalTask(directory, topology(content), Map.of())) {
                for (int hour = 1_000; hour < 1_000 + HOURS; hour++) {
                    process(mortal, hour * HOUR_MS, hasLeads, random);
                    if (random.nextInt(3) > 0) continue;
                    mortal.commit();
                    mortal.trim(searches);
                    // Without the search, a task has to run for a while before it can trim.
                    if (random.nextInt(8) == 0 && (searches || hour < 1_000 + HOURS / 2)) restore(mortal, content);
                }
                mortal.commit();
                mortal.trim(searches);

                assertTrue(mortal.changelog().size() < KEPT_MAX, mortal.changelog().size() + " records");
                restore(mortal, content);
            }
        });
    }

    private static void process(MortalTask mortal, long nowMs, boolean hasLeads, Random random) {
        long timestampMs = nowMs - (random.nextInt(5) == 0 ? random.nextInt(80) * HOUR_MS : 0);
        long leadMs = hasLeads && random.nextInt(10) == 0 ? random.nextInt(100) * HOUR_MS : 0;
        mortal.process("k" + random.nextInt(3), String.valueOf(timestampMs + leadMs), timestampMs, 0);
    }

    private static void restore(MortalTask mortal, Content content) {
        List<String> lost = entries(mortal.store("s"));
        if (content != Content.DUPLICATES) mortal.compact(Long.MAX_VALUE);
        mortal.crash(true);
        assertEquals(lost, entries(mortal.store("s")));
    }

    private static List<String> entries(StateStore store) {
        List<String> entries = new ArrayList<>();
        try (var all = store instanceof WindowStore<?, ?> windows
                ? windows.all() : ((SessionStore<?, ?>) store).fetch(null, null)) {
            while (all.hasNext()) entries.add(all.next().toString());
        }
        return entries.stream().sorted().toList();
    }

    private static Topology topology(Content content) {
        StoreBuilder<?> store = content == Content.SESSIONS
                ? Stores.sessionStoreBuilder(
                        Stores.inMemorySessionStore("s", RETENTION), Serdes.String(), Serdes.String())
                : Stores.windowStoreBuilder(
                        Stores.inMemoryWindowStore("s", RETENTION, Duration.ofHours(1), content == Content.DUPLICATES),
                        Serdes.String(), Serdes.String());
        return new Topology().addSource("in", "in").addProcessor("put", Putting::new, "in").addStateStore(store, "put");
    }

    /// Puts each record into the window that its value names.
    private static final class Putting extends ContextualProcessor<String, String, Void, Void> {
        @Override
        @SuppressWarnings("unchecked")
        public void process(Record<String, String> record) {
            long timeMs = Long.parseLong(record.value());
            String value = String.valueOf(record.timestamp());
            StateStore store = context().getStateStore("s");
            if (store instanceof WindowStore) {
                ((WindowStore<String, String>) store).put(record.key(), value, timeMs);
            } else {
                ((SessionStore<String, String>) store).put(
                        new Windowed<>(record.key(), new SessionWindow(0, timeMs)), value);
            }
        }
    }
}
