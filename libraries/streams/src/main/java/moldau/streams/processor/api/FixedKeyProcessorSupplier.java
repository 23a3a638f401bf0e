package moldau.streams.processor.api;

import java.util.function.Supplier;
import moldau.streams.processor.ConnectedStoreProvider;

/// Creates a [FixedKeyProcessor] for each task. Each call must return a new one.
@FunctionalInterface
public interface FixedKeyProcessorSupplier<KIn, VIn, VOut>
        extends ConnectedStoreProvider, Supplier<FixedKeyProcessor<KIn, VIn, VOut>> {}
