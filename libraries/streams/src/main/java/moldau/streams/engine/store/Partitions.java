package moldau.streams.engine.store;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import moldau.streams.processor.StateStore;
import moldau.streams.state.KeyValueIterator;
import moldau.streams.state.QueryableStoreType;
import moldau.streams.state.internals.StateStoreProvider;

/// All partitions of a store that are here, found anew for each question: they come and go.
///
/// @param <S> how each of them is read
record Partitions<S>(StateStoreProvider provider, String name, QueryableStoreType<?> type) {
    @SuppressWarnings("unchecked")
    List<S> all() {
        return (List<S>) provider.stores(name, type);
    }

    /// The first answer that is not null.
    <R> R first(Function<S, R> ask) {
        for (S store : all()) {
            R answer = ask.apply(store);
            mustBeOpen(store);
            if (answer != null) return answer;
        }
        return null;
    }

    /// All answers, one partition after the other.
    <K, V> KeyValueIterator<K, V> chained(
            Function<S, KeyValueIterator<K, ?>> ask, Elements elements) {
        List<Supplier<KeyValueIterator<K, V>>> parts = new ArrayList<>();
        for (S store : all()) {
            parts.add(() -> mapped(ask.apply(store), elements));
            parts.add(() -> {
                mustBeOpen(store);
                return new StoreEntries<>(Collections.emptyIterator());
            });
        }
        return new Chained<>(parts);
    }

    /// Called after a partition has been read.
    void mustBeOpen(S partition) {
        if (partition instanceof StateStore store) WhileOpen.check(store);
    }

    private static <K, E, V> KeyValueIterator<K, V> mapped(
            KeyValueIterator<K, E> entries, Elements elements) {
        return new Mapped<>(entries, key -> key, elements::view);
    }
}
