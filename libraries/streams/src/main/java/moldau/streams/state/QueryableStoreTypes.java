package moldau.streams.state;

import java.util.function.Predicate;
import moldau.streams.engine.store.Elements;
import moldau.streams.engine.store.KeyValuesView;
import moldau.streams.engine.store.SessionsView;
import moldau.streams.engine.store.WindowsView;
import moldau.streams.processor.StateStore;
import moldau.streams.state.internals.StateStoreProvider;

/// The built-in types of stores for interactive queries.
public final class QueryableStoreTypes {
    public QueryableStoreTypes() {}

    /// A kind of stores, and how all partitions of one are read together.
    private static class Kind<T> implements QueryableStoreType<T> {
        private final Predicate<StateStore> accepted;
        private final View<T> view;
        private final Elements elements;

        Kind(Predicate<StateStore> accepted, View<T> view, Elements elements) {
            this.accepted = accepted;
            this.view = view;
            this.elements = elements;
        }

        @Override
        public boolean accepts(StateStore stateStore) {
            return accepted.test(stateStore);
        }

        @Override
        public T create(StateStoreProvider storeProvider, String storeName) {
            return view.of(storeProvider, storeName, this, elements);
        }
    }

    private interface View<T> {
        T of(StateStoreProvider provider, String name, QueryableStoreType<?> type, Elements elements);
    }

    public static final class KeyValueStoreType<K, V> extends Kind<ReadOnlyKeyValueStore<K, V>> {
        private KeyValueStoreType() {
            super(ReadOnlyKeyValueStore.class::isInstance,
                    KeyValuesView::new, Elements.VALUES);
        }
    }

    public static final class TimestampedKeyValueStoreType<K,
            V> extends Kind<ReadOnlyKeyValueStore<K, ValueAndTimestamp<V>>> {
        private TimestampedKeyValueStoreType() {
            super(store -> store instanceof TimestampedKeyValueStore
                    || store instanceof TimestampedKeyValueStoreWithHeaders,
                    KeyValuesView::new, Elements.TIMESTAMPED);
        }
    }

    public static final class WindowStoreType<K, V> extends Kind<ReadOnlyWindowStore<K, V>> {
        private WindowStoreType() {
            super(ReadOnlyWindowStore.class::isInstance,
                    WindowsView::new, Elements.VALUES);
        }
    }

    public static final class TimestampedWindowStoreType<K,
            V> extends Kind<ReadOnlyWindowStore<K, ValueAndTimestamp<V>>> {
        private TimestampedWindowStoreType() {
            super(store -> store instanceof TimestampedWindowStore
                    || store instanceof TimestampedWindowStoreWithHeaders,
                    WindowsView::new, Elements.TIMESTAMPED);
        }
    }

    public static final class SessionStoreType<K, V> extends Kind<ReadOnlySessionStore<K, V>> {
        private SessionStoreType() {
            super(ReadOnlySessionStore.class::isInstance,
                    SessionsView::new, Elements.VALUES);
        }
    }

    /// Reads the values of key-value stores, including stores with timestamps and headers.
    public static <K, V> QueryableStoreType<ReadOnlyKeyValueStore<K, V>> keyValueStore() {
        return new KeyValueStoreType<>();
    }

    public static <K, V> QueryableStoreType<ReadOnlyKeyValueStore<K, ValueAndTimestamp<V>>>
            timestampedKeyValueStore() {
        return new TimestampedKeyValueStoreType<>();
    }

    public static <K, V> QueryableStoreType<ReadOnlyKeyValueStore<K, ValueTimestampHeaders<V>>>
            timestampedKeyValueStoreWithHeaders() {
        return new Kind<>(TimestampedKeyValueStoreWithHeaders.class::isInstance, KeyValuesView::new, Elements.WHOLE);
    }

    /// Reads the values of window stores, including stores with timestamps and headers.
    public static <K, V> QueryableStoreType<ReadOnlyWindowStore<K, V>> windowStore() {
        return new WindowStoreType<>();
    }

    public static <K, V> QueryableStoreType<ReadOnlyWindowStore<K, ValueAndTimestamp<V>>>
            timestampedWindowStore() {
        return new TimestampedWindowStoreType<>();
    }

    public static <K, V> QueryableStoreType<ReadOnlyWindowStore<K, ValueTimestampHeaders<V>>>
            timestampedWindowStoreWithHeaders() {
        return new Kind<>(TimestampedWindowStoreWithHeaders.class::isInstance, WindowsView::new, Elements.WHOLE);
    }

    /// Reads the aggregates of session stores, including stores with headers.
    public static <K, V> QueryableStoreType<ReadOnlySessionStore<K, V>> sessionStore() {
        return new SessionStoreType<>();
    }

    public static <K, V> QueryableStoreType<ReadOnlySessionStore<K, AggregationWithHeaders<V>>>
            sessionStoreWithHeaders() {
        return new Kind<>(SessionStoreWithHeaders.class::isInstance, SessionsView::new, Elements.WHOLE);
    }
}
