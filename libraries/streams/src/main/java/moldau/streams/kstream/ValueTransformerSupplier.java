package moldau.streams.kstream;

import moldau.streams.processor.ConnectedStoreProvider;

/// Creates a new [ValueTransformer] at each call.
@Deprecated
public interface ValueTransformerSupplier<V, VR> extends ConnectedStoreProvider {
    ValueTransformer<V, VR> get();
}
