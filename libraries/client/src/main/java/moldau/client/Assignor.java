package moldau.client;

import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.client.engine.group.PlainAssignors;
import moldau.client.engine.group.StickyAssignment;

/// How the leader of a classic group shares partitions out, and what its members tell each other for
/// it. Called on the thread that polls; a member keeps its place in the group while it is at work.
public interface Assignor {
    /// The name in the protocol. Members have to have one in common.
    String label();

    /// Whether members keep what they read while the group joins anew, and then give up only what
    /// goes to others (KIP-429).
    default boolean isCooperative() {
        return false;
    }

    /// What this member tells the leader each time it joins; null for nothing.
    default byte[] userData() {
        return null;
    }

    /// As above, for one who tells something of its topics.
    default byte[] userData(Set<String> topics) {
        return userData();
    }

    /// As the leader, shares out.
    ///
    /// @param counts partitions by topic, of all that members asked for and that are there
    Plan assign(List<Member> members, Map<String, Integer> counts);

    /// As above, for one who prefers members that are near a replica (KIP-881).
    ///
    /// @param racks in which each partition has replicas; empty if no member names its own
    default Plan assign(List<Member> members, Map<String, Integer> counts, Map<TopicPartition, Set<String>> racks) {
        return assign(members, counts);
    }

    /// What this member was given: before it gives up what it is not to read any more, and reads what is
    /// new.
    default void assigned(Share share) {}

    /// As above, with the generation in which it is given that.
    default void assigned(Share share, int generation) {
        assigned(share);
    }

    /// Consecutive partitions of each topic for each member in order; the first ones get one more. With racks,
    /// members choose among those that are near first.
    static Assignor range() {
        return PlainAssignors.RANGE;
    }

    /// All partitions of all topics, one after the other to the members in turn.
    static Assignor roundRobin() {
        return PlainAssignors.ROUND_ROBIN;
    }

    /// As evenly as can be, and as much as can be with those who have it.
    ///
    /// @param isCooperative whether members go on reading while the group joins anew
    static Assignor sticky(boolean isCooperative) {
        return new StickyAssignment(isCooperative);
    }

    /// By its name in the protocol or in `partition.assignment.strategy`; null if it is none of these.
    static Assignor named(String name) {
        if (name.equals("cooperative-sticky") || name.endsWith("CooperativeStickyAssignor")) return sticky(true);
        if (name.equals("sticky") || name.endsWith("StickyAssignor")) return sticky(false);
        return PlainAssignors.named(name);
    }

    /// Who takes part and what it said.
    ///
    /// @param instanceId null for a dynamic member
    /// @param owned what it reads now, if it is cooperative
    /// @param generation in which it was given that; -1 if it does not say
    /// @param userData null for none
    /// @param rack its `client.rack`; null for none
    record Member(String memberId, String instanceId, List<String> topics, List<TopicPartition> owned,
            int generation, byte[] userData, String rack) implements Comparable<Member> {
        public Member {
            if (rack != null && rack.isEmpty()) rack = null;
        }

        /// One that names no rack.
        public Member(String memberId, String instanceId, List<String> topics, List<TopicPartition> owned,
                int generation, byte[] userData) {
            this(memberId, instanceId, topics, owned, generation, userData, null);
        }

        /// Static members first, by the name that stays; dynamic ones by theirs.
        @Override
        public int compareTo(Member other) {
            if (instanceId != null && other.instanceId != null) {
                return instanceId.compareTo(other.instanceId);
            }
            if (instanceId != null) return -1;
            if (other.instanceId != null) return 1;
            return memberId.compareTo(other.memberId);
        }
    }

    /// What one member gets.
    ///
    /// @param userData what else the leader tells it; null for nothing
    record Share(List<TopicPartition> partitions, byte[] userData) {}

    /// @param shares by member id; every member has one
    /// @param counts partitions by topic as they were shared out, which may be more than was known
    ///     before: an assignor may make topics. When they change, the group joins anew.
    record Plan(Map<String, Share> shares, Map<String, Integer> counts) {}
}
