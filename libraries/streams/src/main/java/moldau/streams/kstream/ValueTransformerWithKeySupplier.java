package moldau.streams.kstream;

import java.util.function.Supplier;
import moldau.streams.processor.ConnectedStoreProvider;

/// Creates transformers. Each call must return a new one.
public interface ValueTransformerWithKeySupplier<K, V, VR>
        extends ConnectedStoreProvider, Supplier<ValueTransformerWithKey<K, V, VR>> {
    @Override
    ValueTransformerWithKey<K, V, VR> get();
}
