package moldau.broker.partition;

import moldau.state.cluster.ClusterDelta;
import moldau.wire.Uuid;

/// A service that runs on one shard for the life of the broker and reacts to changes of its partitions, such as a
/// coordinator, the replica fetchers or log maintenance. All methods are called on the shard's event loop.
///
/// A component overrides only the callbacks that it needs.
public interface Component {
    /// Called when the broker starts.
    default void start() {}

    /// Called when this broker becomes the partition's leader.
    default void leads(Partition partition) {}

    default void leadsNoMore(Partition partition) {}

    /// Called when a follower gets a new leader or leader epoch, or has no leader any more. See [Partition#following].
    default void follows(Partition partition) {}

    /// A bug has ended this broker's replica: [Shard#isDropped] holds until its log is open again.
    default void dropped(Uuid topicId, int index) {}

    /// Called after a metadata change is fully applied on this shard, whose image then includes it.
    default void applied(ClusterDelta delta) {}

    /// Called before the logs are closed. The component must start no further work.
    default void stop() {}
}
