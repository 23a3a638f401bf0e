package moldau.broker.partition;

import moldau.base.LogDir;
import moldau.base.fault.DiskFault;
import moldau.log.Log;

/// The copy of a partition's log that grows in another directory of this broker until it takes the log's place
/// (KIP-113). The partition tells it of all that happens to the log. On the partition's loop.
public interface FutureReplica {
    /// The copy; null until it is open.
    Log log();

    /// Where the copy lies.
    LogDir logDir();

    /// Whether the controller is being told that the replica lies there.
    boolean isTold();

    /// Whether all that is written, cut and synced in the log is so in the copy too.
    boolean isTwin();

    /// Something was written to the log.
    void written();

    /// The log's start offset rose.
    void startRose();

    /// More of the log is synced, and of a twin as well.
    void synced();

    /// A twin could not be synced.
    void unsynced(DiskFault failure);

    /// The log was cut at `offset`.
    void truncatedTo(long offset);

    /// The log was emptied, and begins anew.
    void truncatedFully();

    /// Retention was applied to the log.
    void removeOld(long nowMs);
}
