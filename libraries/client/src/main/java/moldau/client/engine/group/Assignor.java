package moldau.client.engine.group;

import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.client.TopicPartition;

/// Assigns partitions to the members of a classic group. It is called on the thread that polls, and the member stays in
/// its group while the assignor runs.
public interface Assignor {
    /// Returns the assignor's name in the protocol. All members of a group need one assignor in common.
    String label();

    /// Returns whether members keep their partitions during a rebalance, and release only those that move (KIP-429).
    default boolean isCooperative() {
        return false;
    }

    /// Returns the data that this member sends to the group's leader whenever it joins, or null.
    default byte[] userData() {
        return null;
    }

    /// Returns the data that this member sends to the group's leader, given its subscribed topics.
    default byte[] userData(Set<String> topics) {
        return userData();
    }

    /// Computes the assignment of all members. It is called on the group's leader.
    ///
    /// @param counts the number of partitions of each subscribed topic that exists
    Plan assign(List<Member> members, Map<String, Integer> counts);

    /// Computes the assignment of all members, preferring members in the rack of a replica (KIP-881).
    ///
    /// @param racks the racks of each partition's replicas; empty if no member has a rack
    default Plan assign(List<Member> members, Map<String, Integer> counts, Map<TopicPartition, Set<String>> racks) {
        return assign(members, counts);
    }

    /// Receives this member's assignment, before any partition is revoked or added.
    default void assigned(Share share) {}

    /// Receives this member's assignment, with the generation that it belongs to.
    default void assigned(Share share, int generation) {
        assigned(share);
    }

    /// Returns the assignor that gives each member consecutive partitions of each topic. If they do not divide evenly,
    /// the first members get one more. Members get partitions in their own rack where possible.
    static Assignor range() {
        return PlainAssignors.RANGE;
    }

    /// Returns the assignor that gives the partitions of all topics to the members in turn.
    static Assignor roundRobin() {
        return PlainAssignors.ROUND_ROBIN;
    }

    /// Returns the assignor that balances the members and moves as few partitions as possible.
    ///
    /// @param isCooperative true to let members keep reading during a rebalance
    static Assignor sticky(boolean isCooperative) {
        return new StickyAssignment(isCooperative);
    }

    /// Returns the built-in assignor with this protocol name or class name, or null if there is none.
    static Assignor named(String name) {
        if (name.equals("cooperative-sticky") || name.endsWith("CooperativeStickyAssignor")) return sticky(true);
        if (name.equals("sticky") || name.endsWith("StickyAssignor")) return sticky(false);
        return PlainAssignors.named(name);
    }

    /// A member of the group, with its subscription.
    ///
    /// @param instanceId null for a dynamic member
    /// @param owned the partitions that it holds, if it is cooperative
    /// @param generation the generation in which it got those partitions, or -1 if that is unknown
    /// @param userData null if it sent none
    /// @param rack its `client.rack`, or null
    record Member(String memberId, String instanceId, List<String> topics, List<TopicPartition> owned,
            int generation, byte[] userData, String rack) implements Comparable<Member> {
        public Member {
            if (rack != null && rack.isEmpty()) rack = null;
        }

        /// Creates a member without a rack.
        public Member(String memberId, String instanceId, List<String> topics, List<TopicPartition> owned,
                int generation, byte[] userData) {
            this(memberId, instanceId, topics, owned, generation, userData, null);
        }

        /// Orders static members first, by instance id, and then dynamic members by member id.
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

    /// The assignment of one member.
    ///
    /// @param userData further data for that member, or null
    record Share(List<TopicPartition> partitions, byte[] userData) {}

    /// The assignment of a whole group.
    ///
    /// @param shares the assignment of every member, by member id
    /// @param counts the number of partitions of each assigned topic, including topics that the assignor has created.
    ///     The group rebalances when a count changes.
    record Plan(Map<String, Share> shares, Map<String, Integer> counts) {}
}
