package moldau.streams.state;

import moldau.streams.processor.StateStore;
import moldau.streams.state.internals.StateStoreProvider;

/// A type of store that interactive queries can read.
public interface QueryableStoreType<T> {
    boolean accepts(StateStore stateStore);

    /// Creates one view of all the store's partitions on this instance.
    T create(StateStoreProvider storeProvider, String storeName);
}
