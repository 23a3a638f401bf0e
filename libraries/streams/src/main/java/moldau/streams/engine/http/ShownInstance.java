package moldau.streams.engine.http;

import java.util.List;
import java.util.Set;
import moldau.client.Consumer;
import moldau.client.TopicPartition;
import moldau.client.common.IsolationLevel;
import moldau.streams.engine.store.Meaning;
import moldau.streams.processor.StateStore;
import moldau.streams.state.HostInfo;

/// An instance of an application, as far as its stores are shown.
public interface ShownInstance {
    String applicationId();

    /// Names of all stores that may be asked.
    Set<String> stores();

    /// The partitions of a store that are on this instance.
    ///
    /// @param withCopies whether those on standby count
    /// @throws moldau.streams.errors.InvalidStateStoreException if none is, or there is no such store
    List<StateStore> here(String store, boolean withCopies);

    /// As above, but only the partition of a key.
    ///
    /// @param key its bytes
    List<StateStore> here(String store, byte[] key, boolean withCopies);

    /// The partitions of a store that are assigned to this instance; there may be none.
    ///
    /// @throws moldau.streams.errors.InvalidStateStoreException if the shares of all instances may lack a partition
    List<StateStore> share(String store, boolean withCopies);

    /// Whether every instance has all of a store.
    boolean isEverywhere(String store);

    /// Instances that run a part of a store, without this one.
    Set<HostInfo> others(String store);

    /// Who has a key.
    ///
    /// @param key its bytes
    /// @return this instance's own [#self] if it is here; null if nobody knows
    HostInfo holder(String store, byte[] key);

    HostInfo self();

    /// The topic that has all changes of a store, or only the partition of one key.
    ///
    /// @param key its bytes; null for all
    List<TopicPartition> changelog(String store, byte[] key);

    /// How to read a store's changelog, also if no partition of the store is here.
    ///
    /// @param store that has a changelog
    /// @return null if it is a custom store
    Meaning<?, ?> meaning(String store);

    /// Whether a store's changes are written to a topic.
    ///
    /// @throws moldau.streams.errors.UnknownStateStoreException if there is no such store
    boolean isLogged(String store);

    /// A new consumer without a group.
    Consumer reader();

    /// Whether answers have only what is committed.
    IsolationLevel isolation();
}
