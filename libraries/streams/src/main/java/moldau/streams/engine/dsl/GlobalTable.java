package moldau.streams.engine.dsl;

import java.util.Set;
import moldau.streams.kstream.GlobalKTable;
import moldau.streams.processor.api.ProcessorContext;

/// The implementation of [GlobalKTable].
record GlobalTable<K, V>(String store, String queryableStoreName) implements GlobalKTable<K, V> {
    /// Every processor may use the stores of global tables, without being connected to them.
    RowLookup.Source<K, V> lookups() {
        RowLookup.Source<K, V> stored = RowLookup.stored(store);
        return new RowLookup.Source<>() {
            @Override
            public RowLookup<K, V> open(ProcessorContext<?, ?> context) {
                return stored.open(context);
            }

            @Override
            public Set<String> stores() {
                return Set.of();
            }
        };
    }
}
