package moldau.streams.engine.dsl;

import java.util.Set;
import moldau.streams.processor.api.ProcessorContext;
import moldau.streams.state.ValueAndTimestamp;

/// Looks up a table's rows by key, in one task. A table that is not materialized computes them from its parent.
interface RowLookup<K, V> {
    /// The row as it is now; null if there is none.
    ValueAndTimestamp<V> get(K key);

    /// The row as it was at that time; only for versioned tables.
    ValueAndTimestamp<V> get(K key, long timestamp);

    boolean isVersioned();

    default void close() {
    }

    /// Opens the lookup in each task.
    interface Source<K, V> {
        RowLookup<K, V> open(ProcessorContext<?, ?> context);

        /// Stores that the processor with the lookup has to be connected to.
        Set<String> stores();
    }

    /// Returns a lookup that reads a materialized table's store.
    static <K, V> Source<K, V> stored(String storeName) {
        return new Source<>() {
            @Override
            public RowLookup<K, V> open(ProcessorContext<?, ?> context) {
                RowStore<K, V> store = RowStore.of(context, storeName);
                return new RowLookup<>() {
                    @Override
                    public ValueAndTimestamp<V> get(K key) {
                        return store.get(key);
                    }

                    @Override
                    public ValueAndTimestamp<V> get(K key, long timestamp) {
                        return store.get(key, timestamp);
                    }

                    @Override
                    public boolean isVersioned() {
                        return store.isVersioned();
                    }
                };
            }

            @Override
            public Set<String> stores() {
                return Set.of(storeName);
            }
        };
    }

    /// Returns a lookup that computes each row from the parent table's row.
    static <K, V, VR> Source<K, VR> computed(Source<K, V> above, Computation<K, V, VR> row) {
        return new Source<>() {
            @Override
            public RowLookup<K, VR> open(ProcessorContext<?, ?> context) {
                RowLookup<K, V> rows = above.open(context);
                return new RowLookup<>() {
                    @Override
                    public ValueAndTimestamp<VR> get(K key) {
                        return of(key, rows.get(key));
                    }

                    @Override
                    public ValueAndTimestamp<VR> get(K key, long timestamp) {
                        return of(key, rows.get(key, timestamp));
                    }

                    private ValueAndTimestamp<VR> of(K key, ValueAndTimestamp<V> found) {
                        return found == null ? null : ValueAndTimestamp.make(
                                row.of(key, found.value()), found.timestamp());
                    }

                    @Override
                    public boolean isVersioned() {
                        return rows.isVersioned();
                    }

                    @Override
                    public void close() {
                        rows.close();
                    }
                };
            }

            @Override
            public Set<String> stores() {
                return above.stores();
            }
        };
    }

    /// Computes a table's row from its parent table's row.
    @FunctionalInterface
    interface Computation<K, V, VR> {
        /// @return null if the row is not in the table
        VR of(K key, V value);
    }
}
