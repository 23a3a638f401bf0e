package moldau.client.engine.group;

import moldau.wire.Errors;

/// In whose name offsets are committed. It is taken when the program asks for the commit, so that one which is sent
/// later does not pass for that of a later owner of the partitions.
///
/// @param refusal why the consumer may not commit at all; [Errors#NONE] if it may
/// @param generation of the group, or the epoch of the member
/// @param instanceId null for a dynamic member
/// @param tenure changes whenever the member gives up or loses partitions
public record CommitIdentity(short refusal, int generation, String memberId, String instanceId, int tenure) {
    /// Of a consumer that was told its partitions. The coordinator takes that only while the group is empty.
    public static final CommitIdentity NO_MEMBER = new CommitIdentity(Errors.NONE, -1, "", null, 0);
    /// Of one that wants to be in the group and is not: others may have got further with its partitions.
    public static final CommitIdentity OUT = new CommitIdentity(Errors.UNKNOWN_MEMBER_ID, -1, "", null, 0);
    /// Of one that has asked to join anew and does not know yet what it keeps.
    public static final CommitIdentity JOINING = new CommitIdentity(Errors.REBALANCE_IN_PROGRESS, -1, "", null, 0);
}
