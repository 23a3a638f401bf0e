package moldau.streams.kstream;

import java.util.function.Supplier;
import moldau.streams.processor.ConnectedStoreProvider;

/// Makes a new transformer at each call: never the same one twice.
public interface ValueTransformerWithKeySupplier<K, V, VR>
        extends ConnectedStoreProvider, Supplier<ValueTransformerWithKey<K, V, VR>> {
    @Override
    ValueTransformerWithKey<K, V, VR> get();
}
