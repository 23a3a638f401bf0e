package moldau.streams.kstream;

import moldau.streams.processor.ConnectedStoreProvider;

/// Makes a new [ValueTransformer] at each call.
@Deprecated
public interface ValueTransformerSupplier<V, VR> extends ConnectedStoreProvider {
    ValueTransformer<V, VR> get();
}
