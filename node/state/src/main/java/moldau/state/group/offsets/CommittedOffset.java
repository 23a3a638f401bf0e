package moldau.state.group.offsets;

import moldau.base.NotReplayed;
import moldau.wire.Uuid;
import moldau.wire.record.OffsetCommitValue;

/// How far a group has come in a partition.
///
/// @param offset of the next record to read
/// @param leaderEpoch of the last record read, -1 if unknown
/// @param isMirrored whether a mirror has committed it, and may therefore take it back
/// @param metadata the committer's own note
/// @param commitWallMs when it was committed
/// @param expireWallMs when it ends, as old clients could demand; -1: by the broker's retention
/// @param topicId of the topic it was committed for, zero if unknown
/// @param partitionsKnown see [LaterPartitions]; 0 if the committer's broker did not say
/// @param recordOffset where its record lies in the coordinator's log
record CommittedOffset(
        long offset,
        int leaderEpoch,
        boolean isMirrored,
        String metadata,
        long commitWallMs,
        long expireWallMs,
        @NotReplayed(value = "Kafka's record for an offset with its own expiry has no topic id.", when = "hasOwnExpiry")
        Uuid topicId,
        @NotReplayed(value = "Nor has it any other tagged field.", when = "hasOwnExpiry")
        int partitionsKnown,
        long recordOffset) {

    static CommittedOffset of(OffsetCommitValue value, long recordOffset) {
        return new CommittedOffset(
                value.offset(),
                value.leaderEpoch(),
                value.isMirrored(),
                value.metadata(),
                value.commitTimestamp(),
                value.expireTimestamp(),
                value.topicId(),
                value.partitionsKnown(),
                recordOffset);
    }

    /// An offset that the coordinator gives a group.
    static OffsetCommitValue given(long offset, Uuid topicId, int partitionsKnown, long wallMs) {
        return OffsetCommitValue.DEFAULT.withOffset(offset).withCommitTimestamp(wallMs).withTopicId(topicId)
                .withPartitionsKnown(partitionsKnown);
    }

    /// Returns 0 if it does not say, or is of another topic.
    int partitionsKnownOf(Uuid topicId) {
        return this.topicId.equals(topicId) ? partitionsKnown : 0;
    }

    boolean hasOwnExpiry() {
        return expireWallMs >= 0;
    }

    OffsetCommitValue value() {
        return OffsetCommitValue.DEFAULT.withOffset(offset).withLeaderEpoch(leaderEpoch).withMetadata(metadata)
                .withIsMirrored(isMirrored).withPartitionsKnown(partitionsKnown)
                .withCommitTimestamp(commitWallMs).withTopicId(topicId);
    }

    /// Whether it was committed for another topic that once had the same name.
    boolean isOfAnother(Uuid topicId) {
        return !topicId.isZero() && !this.topicId.isZero() && !this.topicId.equals(topicId);
    }
}
