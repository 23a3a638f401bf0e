package moldau.broker.partition;

import java.util.function.Consumer;
import moldau.log.Found;
import moldau.log.tier.RemoteRun;
import moldau.log.tier.TierReader;

/// The remote tier of one partition, as readers see it. On the partition's loop; nothing here waits for the store.
public interface Tier {
    /// Of a partition whose broker has no tier, or that is not tiered.
    Tier NONE = new Tier() { };

    /// As a local read, of an offset for which [Partition#isRemote] holds.
    ///
    /// @return null if it is not at hand: it is fetched then, and the partition's watchers hear when to ask again
    default RemoteRun read(long offset, int bytesMax, boolean wholeFirst, boolean committedOnly) {
        return null;
    }

    /// A reader has no memory for records now. The partition's watchers hear when to ask again.
    default void remindLater() {}

    /// Finds the first record below the local log whose timestamp is `timestampMs` or later.
    ///
    /// @param found gets null if the tier does not tell in time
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

    /// Finds where a follower can begin whose leader has `offset` in the tier only.
    ///
    /// @param epoch of that offset at the leader
    /// @param found gets null if the tier does not tell now
    default void beginning(long offset, int epoch, Consumer<Beginning> found) {
        found.accept(null);
    }

    /// Whether a replica that does not lead yet may begin to in `epoch`. If not, it is made to when it may.
    default boolean mayLead(int epoch) {
        return true;
    }

    /// A log may begin at `offset`, knowing `past`.
    record Beginning(long offset, TierReader.Past past) {}
}
