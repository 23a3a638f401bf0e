package moldau.state.group.consumer;

import java.util.List;
import moldau.state.group.common.MembershipEvent.Who;
import moldau.wire.Uuid;
import moldau.wire.record.ConsumerGroupMemberMetadataValue.ClassicMember;

/// A member of a consumer group (KIP-848): what it said of itself, and how far it has come.
public record ConsumerMember(String id, Profile profile, Standing standing) {
    /// What a member said of itself.
    ///
    /// @param instanceId of a static member (KIP-345), null for a dynamic one
    /// @param rackId null if unknown
    /// @param host as in `Caller`
    /// @param topics the names it wants to read, in order, each once
    /// @param regex a pattern of names it wants to read as well; empty for none
    /// @param rebalanceTimeoutMs how long it may take to give partitions up
    /// @param assignor the assignor it wishes for, null if it has no wish
    /// @param classic of a member that still speaks the classic protocol, else null
    public record Profile(
            String instanceId,
            String rackId,
            String clientId,
            String host,
            List<String> topics,
            String regex,
            int rebalanceTimeoutMs,
            String assignor,
            ClassicMember classic) {

        static final Profile BLANK =
                new Profile(null, null, "", "", List.of(), "", -1, null, null);

        public Profile {
            topics = List.copyOf(topics);
        }

        boolean hasRegex() {
            return !regex.isEmpty();
        }
    }

    /// Where a member stands on its way to its target assignment.
    ///
    /// @param epoch the group epoch it has followed to, `Heartbeat.LEAVES_FOR_A_WHILE` while a static member is
    ///     away
    /// @param previousEpoch the one before: the answer that told `epoch` may have been lost
    /// @param held what it may read
    /// @param revoking what it has to give up before it may go on
    public record Standing(int epoch, int previousEpoch, MemberState state, Held held, Held revoking) {
        static final Standing NEW =
                new Standing(0, -1, MemberState.STABLE, Held.NOTHING, Held.NOTHING);

        /// One step further, which may be one within the same epoch.
        Standing step(int next, MemberState state, Held held, Held revoking) {
            return new Standing(next, epoch, state, held, revoking);
        }

        /// All that nobody else may read: what it holds, and what it has yet to give up.
        Held occupied() {
            return revoking.isEmpty()
                    ? held
                    : new Held.Growing().add(held).add(revoking).build();
        }

        /// The epoch in which it was given a partition that it holds or has yet to give up; -1 for any other.
        public int since(Uuid topic, int partition) {
            return Math.max(held.since(topic, partition), revoking.since(topic, partition));
        }

        boolean hasReached(int targetEpoch) {
            return state == MemberState.STABLE && epoch == targetEpoch;
        }
    }

    public static ConsumerMember fresh(String id) {
        return new ConsumerMember(id, Profile.BLANK, Standing.NEW);
    }

    Who who() {
        return new Who(id, profile.instanceId(), profile.clientId(), profile.host());
    }

    boolean isStatic() {
        return profile.instanceId() != null;
    }

    /// It speaks the classic protocol: the group is on its way from one to the other.
    public boolean isClassic() {
        return profile.classic() != null;
    }

    public int epoch() {
        return standing.epoch();
    }

    ConsumerMember with(Profile profile) {
        return new ConsumerMember(id, profile, standing);
    }

    ConsumerMember with(Standing standing) {
        return new ConsumerMember(id, profile, standing);
    }
}
