package moldau.streams.engine.dsl;

import java.util.Set;
import moldau.streams.kstream.Windowed;
import moldau.streams.processor.api.ProcessorContext;
import moldau.streams.state.ValueAndTimestamp;

/// Finds results of windows by key and window.
record WindowLookup<K, A>(String storeName) implements RowLookup.Source<Windowed<K>, A> {
    @Override
    public Set<String> stores() {
        return Set.of(storeName);
    }

    @Override
    public RowLookup<Windowed<K>, A> open(ProcessorContext<?, ?> context) {
        WindowRows<K, A> rows = WindowRows.of(context, storeName);
        return new RowLookup<>() {
            @Override
            public ValueAndTimestamp<A> get(Windowed<K> key) {
                return rows.get(key.key(), key.window().start());
            }

            @Override
            public ValueAndTimestamp<A> get(Windowed<K> key, long timestamp) {
                throw new UnsupportedOperationException(
                        "The store " + storeName + " is not versioned");
            }

            @Override
            public boolean isVersioned() {
                return false;
            }
        };
    }
}
