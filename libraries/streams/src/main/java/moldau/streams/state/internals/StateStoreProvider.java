package moldau.streams.state.internals;

import java.util.List;
import moldau.streams.state.QueryableStoreType;

/// Finds the partitions of a store that are on this instance.
public interface StateStoreProvider {
    /// Returns one store for each partition on this instance. The list may be empty.
    <T> List<T> stores(String storeName, QueryableStoreType<T> queryableStoreType);
}
