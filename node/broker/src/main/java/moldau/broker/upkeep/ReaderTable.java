package moldau.broker.upkeep;

import moldau.wire.message.DescribeClusterResponse.UnreadOffset;

/// Which expired records a retention that nobody has set may delete (I131). The first row that holds decides.
///
/// | if | it deletes |
/// |---|---|
/// | the disk lacks room | all |
/// | the groups are not known | none. So a follower deletes what its leader has deleted. |
/// | nobody reads the partition | all |
/// | otherwise | those that all have read |
final class ReaderTable {
    /// @param knowsGroups whether this broker leads the partition, and all coordinators have answered
    /// @param unread of the reader that is furthest behind; null if there is none
    record Facts(boolean hasRoom, boolean knowsGroups, UnreadOffset unread) {}

    private ReaderTable() {}

    static long deletableBefore(Facts facts, long expiredEnd) {
        long end = !facts.hasRoom ? expiredEnd
                : !facts.knowsGroups ? 0
                : facts.unread == null ? expiredEnd
                : Math.min(expiredEnd, facts.unread.offset());
        assert !facts.hasRoom || facts.unread == null || end <= facts.unread.offset() : facts + " up to " + end;
        return end;
    }
}
