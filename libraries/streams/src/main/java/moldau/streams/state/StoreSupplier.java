package moldau.streams.state;

import moldau.streams.processor.StateStore;

/// Makes the innermost store: a new one at each call.
public interface StoreSupplier<T extends StateStore> {
    String name();

    T get();

    /// The word that stands for this kind of store in names of metrics.
    String metricsScope();
}
