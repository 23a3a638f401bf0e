package moldau.state.group.common;

import moldau.wire.Errors;

/// The sender of a heartbeat to a consumer, share or streams group, with the validation that the three protocols share.
/// Each check returns null if it passes.
///
/// @param instanceId null unless the member is static
/// @param rackId null if the member has none
public record Heartbeat(String groupId, String memberId, String instanceId, String rackId, int epoch) {
    /// The epoch of a member that joins.
    public static final int JOINS = 0;
    /// The epoch of a member that leaves for good.
    public static final int LEAVES = -1;
    /// The epoch of a static member that will be back within its session timeout.
    public static final int LEAVES_FOR_A_WHILE = -2;

    /// The error code and message of a heartbeat that is refused.
    public record Refusal(short error, String message) {
        public static Refusal invalid(String message) {
            return new Refusal(Errors.INVALID_REQUEST, message);
        }
    }

    /// Checks what can be checked without the group.
    ///
    /// @param needsMemberId false for the old requests in which the coordinator chooses the id
    public Refusal checkFields(boolean needsMemberId) {
        if (groupId.isBlank()) return Refusal.invalid("The group id is empty.");
        if (needsMemberId && memberId.isBlank()) return Refusal.invalid("The member id is empty.");
        if (instanceId != null && instanceId.isBlank()) {
            return Refusal.invalid("The instance id is empty. Set group.instance.id to a name, or leave it out.");
        }
        if (rackId != null && rackId.isBlank()) {
            return Refusal.invalid("The rack id is empty. Set client.rack to a name, or leave it out.");
        }
        if (epoch < LEAVES_FOR_A_WHILE) return Refusal.invalid("Member epoch " + epoch + " is not valid.");
        return epoch == LEAVES_FOR_A_WHILE && instanceId == null
                ? Refusal.invalid("Only a member with an instance id can leave temporarily.") : null;
    }

    /// Checks that a new member fits into a group that has `size` members.
    ///
    /// @param setting the name of the setting that `sizeMax` comes from
    public Refusal checkRoom(int size, int sizeMax, String setting) {
        return size < sizeMax ? null : new Refusal(Errors.GROUP_MAX_SIZE_REACHED,
                "Group " + groupId + " is full: " + setting + " allows " + sizeMax + " members.");
    }

    /// Checks that the instance id of a static member still belongs to that member.
    ///
    /// @param holder the member that has the instance id; null if none has
    public Refusal checkInstance(String holder) {
        if (holder == null) {
            return new Refusal(Errors.UNKNOWN_MEMBER_ID,
                    "Group " + groupId + " has no member with instance id " + instanceId + ".");
        }
        return holder.equals(memberId) ? null : new Refusal(Errors.FENCED_INSTANCE_ID,
                "Instance id " + instanceId + " has been taken over by member " + holder + ".");
    }

    /// Checks the epoch of a known member. The previous epoch passes too, because the response that announced the
    /// current one may have been lost.
    ///
    /// @param ownsOnlyAssigned whether the member claims nothing that its current epoch has taken from it
    public Refusal checkEpoch(int current, int previous, boolean ownsOnlyAssigned) {
        return epoch == current || epoch == previous && epoch < current && ownsOnlyAssigned ? null : fenced(current);
    }

    public Refusal fenced(int current) {
        return new Refusal(Errors.FENCED_MEMBER_EPOCH,
                "The member's epoch is " + current + ", not " + epoch + ". It must give up its assignment and rejoin.");
    }

    public Refusal unknownMember() {
        return new Refusal(Errors.UNKNOWN_MEMBER_ID, "Group " + groupId + " has no member " + memberId + ".");
    }

    /// The refusal of a static member that joins while `holder` still uses its instance id.
    public Refusal unreleased(String holder) {
        return new Refusal(Errors.UNRELEASED_INSTANCE_ID, "Instance id " + instanceId + " belongs to member "
                + holder + " until that member leaves or its session ends.");
    }
}
