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

    /// Whether the move has reached the step that reports the new directory to the controller.
    boolean isTold();

    /// Whether the copy has caught up, so that every append, truncation and flush is applied to both logs.
    boolean isTwin();

    /// Something was written to the log.
    void written();

    /// The log's start offset rose.
    void startRose();

    /// Called after a flush of the log, which included the copy if [#isTwin] is true.
    void synced();

    /// Called when flushing the copy has failed.
    void unsynced(DiskFault failure);

    /// Called after the log was truncated to `offset`.
    void truncatedTo(long offset);

    /// Called after the whole log was truncated.
    void truncatedFully();

    /// Applies a slice of retention, after the log has had one.
    ///
    /// @return whether segments have left
    boolean removeSomeOld(long nowMs);
}
