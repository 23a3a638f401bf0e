package moldau.broker.partition;

import moldau.base.Task;

/// Keeps expired records that the broker still has to deliver. On the partition's loop.
@FunctionalInterface
public interface RetentionHolds {
    RetentionHolds NONE = (_, expiredEnd, _) -> expiredEnd;

    /// Returns the offset before which retention may delete records now, which is `expiredEnd` at most.
    ///
    /// @param again runs later if it takes time to find out that more may go, and is to ask once more
    long deletableBefore(Partition partition, long expiredEnd, Task again);
}
