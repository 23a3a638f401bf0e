package moldau.client.engine.admin;

import java.util.List;
import moldau.client.TopicPartition;

/// A group as its coordinator describes it, with either group protocol.
///
/// @param protocolType `consumer`, `streams`, or whatever classic members have sent; empty if no member has ever joined
/// @param state as in [ListGroups][moldau.wire.message.ListGroupsResponse.Group#groupState]
/// @param assignor the name of the group's assignor; empty if it has none
/// @param epoch the group epoch; [#UNKNOWN] in a classic group
/// @param targetEpoch the group epoch of the target assignment; [#UNKNOWN] in a classic group
public record GroupDescription(String group, Type type, String protocolType, String state, String assignor,
        int epoch, int targetEpoch, List<Member> members) {
    /// Stands for an epoch that is not known.
    public static final int UNKNOWN = -1;

    /// The protocol of a group. A consumer group can have members with the classic protocol. A streams group counts as
    /// a consumer group, because its broker computes the assignment.
    public enum Type { CLASSIC, CONSUMER }

    /// The protocol of a member. Older brokers do not report it for the members of consumer groups.
    public enum Speaks { CLASSIC, CONSUMER, UNTOLD }

    /// A member of the group.
    ///
    /// @param instance the instance id of a static member, or else empty
    /// @param rack empty if it has none
    /// @param epoch its member epoch; [#UNKNOWN] in a classic group
    /// @param topics the topics that it subscribes to by name; empty while a classic group rebalances
    /// @param regex the regular expression that it subscribes to, or else empty
    /// @param assigned its partitions, in the coordinator's order
    /// @param target its target assignment; empty in a classic group
    public record Member(String id, String instance, String rack, String clientId, String host, Speaks speaks,
            int epoch, List<String> topics, String regex, List<TopicPartition> assigned,
            List<TopicPartition> target) {}
}
