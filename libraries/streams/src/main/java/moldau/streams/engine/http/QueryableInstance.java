package moldau.streams.engine.http;

import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.client.Consumer;
import moldau.client.TopicPartition;
import moldau.client.common.IsolationLevel;
import moldau.streams.engine.store.StoreCodec;
import moldau.streams.processor.StateStore;
import moldau.streams.state.HostInfo;

/// The view of an application instance that the HTTP query server needs.
public interface QueryableInstance {
    String applicationId();

    /// Returns the names of all queryable stores.
    Set<String> stores();

    /// Returns the partitions of a store that are on this instance.
    ///
    /// @param includesStale whether to include standby replicas
    /// @throws moldau.streams.errors.InvalidStateStoreException if there are none, or there is no such store
    List<StateStore> here(String store, boolean includesStale);

    /// Returns only the local partition to which Java's producers write a key.
    ///
    /// @param key the serialized key
    List<StateStore> here(String store, byte[] key, boolean includesStale);

    /// Returns exactly these local partitions.
    ///
    /// @throws moldau.streams.errors.InvalidStateStoreException if one of them cannot be read here
    List<StateStore> here(String store, Set<Integer> partitions, boolean includesStale);

    /// Returns all partitions of a store that is not global, by the instance to which they are assigned.
    ///
    /// @throws moldau.streams.errors.InvalidStateStoreException if a query across all instances could miss a partition,
    ///     as during a rebalance
    Map<HostInfo, Set<Integer>> shares(String store);

    /// Whether the store is global, so that every instance has all of it.
    boolean isEverywhere(String store);

    /// Returns the other instances that have active partitions of a store.
    Set<HostInfo> others(String store);

    /// Finds the instance that runs the partition to which Java's producers write a key.
    ///
    /// @param key the serialized key
    /// @return [#self] if it is this instance; null if the owner is unknown
    HostInfo holder(String store, byte[] key);

    HostInfo self();

    /// Returns the partitions of a store's changelog.
    List<TopicPartition> changelog(String store);

    /// Returns the codec for a store's changelog records, even if this instance has no partition of the store.
    ///
    /// @param store the name of a store that has a changelog
    /// @return null for a custom store
    StoreCodec<?, ?> meaning(String store);

    /// Whether a store's changes are written to a topic.
    ///
    /// @throws moldau.streams.errors.UnknownStateStoreException if there is no such store
    boolean isLogged(String store);

    /// A new consumer without a group.
    Consumer reader();

    /// Returns the isolation level of queries.
    IsolationLevel isolation();
}
