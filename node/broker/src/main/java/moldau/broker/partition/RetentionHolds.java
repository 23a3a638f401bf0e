package moldau.broker.partition;

import moldau.base.Task;

/// Keeps expired records that the broker still has to deliver. On the partition's loop.
@FunctionalInterface
public interface RetentionHolds {
    RetentionHolds NONE = (_, expiredEnd, _) -> expiredEnd;

    /// Returns the offset before which retention may delete records now, which is `expiredEnd` at most.
    ///
    /// @param again runs later if a background check finds that more may be deleted, and should call this method again
    long deletableBefore(Partition partition, long expiredEnd, Task again);
}
