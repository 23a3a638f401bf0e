package moldau.streams.state;

import java.util.function.Predicate;
import moldau.streams.engine.store.Elements;
import moldau.streams.engine.store.KeyValuesView;
import moldau.streams.engine.store.SessionsView;
import moldau.streams.engine.store.WindowsView;
import moldau.streams.processor.StateStore;
import moldau.streams.state.internals.StateStoreProvider;

/// The kinds of stores that can be read from outside.
public final class QueryableStoreTypes {
    private QueryableStoreTypes() {}

    /// @param create makes the view of all partitions
    private record Type<T>(Predicate<StateStore> kind, View<T> view)
            implements QueryableStoreType<T> {
        @Override
        public boolean accepts(StateStore stateStore) {
            return kind.test(stateStore);
        }

        @Override
        public T create(StateStoreProvider storeProvider, String storeName) {
            return view.of(storeProvider, storeName, this);
        }
    }

    private interface View<T> {
        T of(StateStoreProvider provider, String name, QueryableStoreType<?> type);
    }

    /// Values of key-value stores, also of those that keep timestamps and headers.
    public static <K, V> QueryableStoreType<ReadOnlyKeyValueStore<K, V>> keyValueStore() {
        return new Type<>(ReadOnlyKeyValueStore.class::isInstance,
                (provider, name, type) ->
                        new KeyValuesView<>(provider, name, type, Elements.VALUES));
    }

    public static <K, V> QueryableStoreType<ReadOnlyKeyValueStore<K, ValueAndTimestamp<V>>>
            timestampedKeyValueStore() {
        return new Type<>(store -> store instanceof TimestampedKeyValueStore
                || store instanceof TimestampedKeyValueStoreWithHeaders,
                (provider, name, type) ->
                        new KeyValuesView<>(provider, name, type, Elements.TIMESTAMPED));
    }

    public static <K, V> QueryableStoreType<ReadOnlyKeyValueStore<K, ValueTimestampHeaders<V>>>
            timestampedKeyValueStoreWithHeaders() {
        return new Type<>(TimestampedKeyValueStoreWithHeaders.class::isInstance,
                (provider, name, type) ->
                        new KeyValuesView<>(provider, name, type, Elements.WHOLE));
    }

    /// Values of window stores, also of those that keep timestamps and headers.
    public static <K, V> QueryableStoreType<ReadOnlyWindowStore<K, V>> windowStore() {
        return new Type<>(ReadOnlyWindowStore.class::isInstance,
                (provider, name, type) -> new WindowsView<>(provider, name, type, Elements.VALUES));
    }

    public static <K, V> QueryableStoreType<ReadOnlyWindowStore<K, ValueAndTimestamp<V>>>
            timestampedWindowStore() {
        return new Type<>(store -> store instanceof TimestampedWindowStore
                || store instanceof TimestampedWindowStoreWithHeaders,
                (provider, name, type) ->
                        new WindowsView<>(provider, name, type, Elements.TIMESTAMPED));
    }

    public static <K, V> QueryableStoreType<ReadOnlyWindowStore<K, ValueTimestampHeaders<V>>>
            timestampedWindowStoreWithHeaders() {
        return new Type<>(TimestampedWindowStoreWithHeaders.class::isInstance,
                (provider, name, type) -> new WindowsView<>(provider, name, type, Elements.WHOLE));
    }

    /// Aggregates of session stores, also of those that keep headers.
    public static <K, V> QueryableStoreType<ReadOnlySessionStore<K, V>> sessionStore() {
        return new Type<>(ReadOnlySessionStore.class::isInstance,
                (provider, name, type) ->
                        new SessionsView<>(provider, name, type, Elements.VALUES));
    }

    public static <K, V> QueryableStoreType<ReadOnlySessionStore<K, AggregationWithHeaders<V>>>
            sessionStoreWithHeaders() {
        return new Type<>(SessionStoreWithHeaders.class::isInstance,
                (provider, name, type) -> new SessionsView<>(provider, name, type, Elements.WHOLE));
    }
}
