package moldau.streams.kstream;

import java.util.function.Supplier;
import moldau.streams.processor.ConnectedStoreProvider;

/// Creates a new [Transformer] at each call.
@Deprecated
public interface TransformerSupplier<K, V, R> extends ConnectedStoreProvider, Supplier<Transformer<K, V, R>> {
    @Override
    Transformer<K, V, R> get();
}
