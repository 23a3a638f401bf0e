package moldau.demo;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import moldau.streams.KafkaStreams;
import moldau.streams.StoreQueryParameters;
import moldau.streams.errors.InvalidStateStoreException;
import moldau.streams.state.QueryableStoreTypes;
import moldau.streams.state.ReadOnlyKeyValueStore;
import moldau.streams.state.ReadOnlyWindowStore;

/// What the program's stores hold at a moment.
///
/// @param counted all views, those of bots too
/// @param people the views of people
/// @param lately the last thing of some who are here, by visitor
record Tally(long atMs, long counted, long people, int present, List<Map.Entry<String, PageView>> lately) {
    /// @return null while the stores are moving or being restored
    static Tally of(KafkaStreams streams) {
        try {
            long now = System.currentTimeMillis();
            var counts = new HashMap<String, Long>();
            Tally.<Long>each(streams, "counted", counts::put);
            var lately = new ArrayList<Map.Entry<String, PageView>>();
            int[] present = {0};
            Tally.<PageView>each(streams, "present", (visitor, view) -> {
                present[0]++;
                // A few of many, other ones each time.
                if ((visitor.hashCode() + now / 1000) % 97 == 0) lately.add(Map.entry(visitor, view));
            });
            long people = counts.getOrDefault("people", 0L);
            return new Tally(now, people + counts.getOrDefault("bots", 0L), people, present[0], lately);
        } catch (InvalidStateStoreException e) {
            return null;
        }
    }

    /// All views that were counted; -1 while the stores are moving or being restored.
    static long counted(KafkaStreams streams) {
        try {
            long[] counted = {0};
            Tally.<Long>each(streams, "counted", (_, count) -> counted[0] += count);
            return counted[0];
        } catch (InvalidStateStoreException e) {
            return -1;
        }
    }

    /// @param lastMs the start of the last window to count
    /// @throws InvalidStateStoreException while the stores are moving or being restored
    static void fill(Breakdown breakdown, KafkaStreams streams, long lastMs) {
        ReadOnlyWindowStore<String, Long> store = streams.store(
                StoreQueryParameters.fromNameAndType("kinds", QueryableStoreTypes.windowStore()));
        var kinds = new HashMap<String, ViewKind>();
        try (var all = store.fetchAll(Instant.ofEpochMilli(breakdown.firstMs()), Instant.ofEpochMilli(lastMs))) {
            all.forEachRemaining(each -> breakdown.add(
                    each.key.window().start(), kinds.computeIfAbsent(each.key.key(), ViewKind::of), each.value));
        }
        Tally.<PageView>each(streams, "present", (_, view) -> breakdown.addVisitor(ViewKind.of(view)));
    }

    private static <V> void each(KafkaStreams streams, String name, BiConsumer<String, V> to) {
        ReadOnlyKeyValueStore<String, V> store = streams.store(
                StoreQueryParameters.fromNameAndType(name, QueryableStoreTypes.keyValueStore()));
        try (var all = store.all()) {
            all.forEachRemaining(each -> to.accept(each.key, each.value));
        }
    }
}
