package moldau.streams.state;

import moldau.streams.processor.StateStore;
import moldau.streams.state.internals.StateStoreProvider;

/// A kind of store that can be read from outside.
public interface QueryableStoreType<T> {
    boolean accepts(StateStore stateStore);

    /// One view of all partitions of the store that are here.
    T create(StateStoreProvider storeProvider, String storeName);
}
