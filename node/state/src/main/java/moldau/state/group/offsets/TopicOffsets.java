package moldau.state.group.offsets;

import java.util.Arrays;

/// A copy of one group's committed offsets in one topic, which any thread may read. The arrays must not be changed.
///
/// @param partitions in ascending order
/// @param offsets at the same indexes
/// @param lastCommitWallMs the time of the latest of these commits
public record TopicOffsets(String topic, int[] partitions, long[] offsets, long lastCommitWallMs) {

    /// Returns -1 if the group has no offset in the partition.
    public long offset(int partition) {
        int at = Arrays.binarySearch(partitions, partition);
        return at < 0 ? -1 : offsets[at];
    }
}
