package moldau.client.engine.group;

import moldau.wire.Errors;

/// The member id and generation of an offset commit. They are captured when the program calls commit, so that a delayed
/// commit cannot pass as one from a later owner of the partitions.
///
/// @param refusal why the consumer may not commit at all; [Errors#NONE] if it may
/// @param generation the group's generation, or the member epoch
/// @param instanceId null for a dynamic member
/// @param tenure changes whenever the member revokes or loses partitions
public record CommitIdentity(short refusal, int generation, String memberId, String instanceId, int tenure) {
    /// The identity of a consumer with manual assignment, which the coordinator accepts only while the group is empty.
    public static final CommitIdentity NO_MEMBER = new CommitIdentity(Errors.NONE, -1, "", null, 0);
    /// The identity of a subscribed consumer that is not in the group. It may not commit, because others may have
    /// advanced its partitions.
    public static final CommitIdentity OUT = new CommitIdentity(Errors.UNKNOWN_MEMBER_ID, -1, "", null, 0);
    /// The identity of a member that is rejoining, and does not know yet which partitions it keeps.
    public static final CommitIdentity JOINING = new CommitIdentity(Errors.REBALANCE_IN_PROGRESS, -1, "", null, 0);
}
