package moldau.streams.processor.api;

import java.util.function.Supplier;
import moldau.streams.processor.ConnectedStoreProvider;

/// Makes a [Processor] for each task: a new one at each call.
@FunctionalInterface
public interface ProcessorSupplier<KIn, VIn, KOut, VOut>
        extends ConnectedStoreProvider, Supplier<Processor<KIn, VIn, KOut, VOut>> {}
