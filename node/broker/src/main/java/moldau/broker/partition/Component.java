package moldau.broker.partition;

import moldau.state.cluster.ClusterDelta;
import moldau.wire.Uuid;

/// Something that lives on one shard from the start of its broker to the stop, and hears what becomes of the
/// shard's partitions: a coordinator, the fetchers, the upkeep. All on the shard's loop.
///
/// A component says what concerns it and leaves the rest.
public interface Component {
    /// The broker runs.
    default void start() {}

    /// We lead a partition from now on.
    default void leads(Partition partition) {}

    default void leadsNoMore(Partition partition) {}

    /// Follows another leader or in another epoch, or nobody: [Partition#following] tells.
    default void follows(Partition partition) {}

    /// A bug has ended this broker's replica: [Shard#isDropped] holds until its log is open again.
    default void dropped(Uuid topicId, int index) {}

    /// All of a change is in force on this shard, and the shard's image is the one after it.
    default void applied(ClusterDelta delta) {}

    /// Begins nothing any more; the logs are closed next.
    default void stop() {}
}
