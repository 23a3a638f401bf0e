package moldau.broker.partition;

import java.util.function.Consumer;
import moldau.log.Found;
import moldau.log.tier.RemoteRun;
import moldau.log.tier.TierReader;

/// The remote tier of one partition, as readers see it. On the partition's loop; nothing here waits for the store.
public interface Tier {
    /// The instance for a partition without remote storage.
    Tier NONE = new Tier() { };

    /// Reads from an offset for which [Partition#isRemote] is true.
    ///
    /// @return null if the data is not cached; it is then downloaded, and the partition's watchers are notified
    default RemoteRun read(long offset, int bytesMax, boolean wholeFirst, boolean committedOnly) {
        return null;
    }

    /// Notifies the partition's watchers later, so that a reader that has no memory for records now can retry.
    default void remindLater() {}

    /// Finds the first record below the local log whose timestamp is `timestampMs` or later.
    ///
    /// @param found gets null if remote storage does not respond in time
    default void search(long timestampMs, Consumer<Found> found) {
        found.accept(null);
    }

    /// The offset after the last one in the tier: 0 if there is none, -1 while that is not known.
    default long end() {
        return 0;
    }

    /// The size of the records that are only in remote storage; -1 while that is not known.
    default long remoteOnlyBytes() {
        return 0;
    }

    /// Finds where a follower can start its log if the leader has `offset` only in remote storage.
    ///
    /// @param epoch the leader epoch of that offset
    /// @param found gets null if remote storage cannot provide this now
    default void beginning(long offset, int epoch, Consumer<Beginning> found) {
        found.accept(null);
    }

    /// Whether this replica may become the leader in `epoch` now. If not, it is made the leader as soon as it may.
    default boolean mayLead(int epoch) {
        return true;
    }

    /// An offset at which a local log can start, with the leader epochs and the producer state before it.
    record Beginning(long offset, TierReader.Past past) {}
}
