package moldau.streams.processor.api;

import java.util.function.Supplier;
import moldau.streams.processor.ConnectedStoreProvider;

/// Creates a [Processor] for each task. Each call must return a new one.
@FunctionalInterface
public interface ProcessorSupplier<KIn, VIn, KOut, VOut>
        extends ConnectedStoreProvider, Supplier<Processor<KIn, VIn, KOut, VOut>> {}
