package moldau.streams.state.internals;

import java.util.List;
import moldau.streams.state.QueryableStoreType;

/// Finds the stores of a name that are here now: one for each partition.
public interface StateStoreProvider {
    /// @return empty if none of them is here
    <T> List<T> stores(String storeName, QueryableStoreType<T> queryableStoreType);
}
