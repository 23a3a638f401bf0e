package moldau.streams.processor.api;

import java.util.function.Supplier;
import moldau.streams.processor.ConnectedStoreProvider;

/// Makes a [FixedKeyProcessor] for each task: a new one at each call.
@FunctionalInterface
public interface FixedKeyProcessorSupplier<KIn, VIn, VOut>
        extends ConnectedStoreProvider, Supplier<FixedKeyProcessor<KIn, VIn, VOut>> {}
