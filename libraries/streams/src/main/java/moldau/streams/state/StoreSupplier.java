package moldau.streams.state;

import moldau.streams.processor.StateStore;

/// Creates the innermost store. Each call must return a new one.
public interface StoreSupplier<T extends StateStore> {
    String name();

    T get();

    /// Returns the word for this type of store in the names of metrics.
    String metricsScope();
}
