package moldau.client.admin;

import java.util.Collection;
import java.util.Set;
import moldau.client.common.ClassicGroupState;
import moldau.client.common.Node;
import moldau.client.common.acl.AclOperation;

/// What a classic group is, be it of consumers or of others.
///
/// @param protocol of whom the group is, such as `consumer` or `connect`
/// @param protocolData what its members have agreed on: the assignor, for consumers
/// @param authorizedOperations null if they were not asked for
public record ClassicGroupDescription(
        String groupId, String protocol, String protocolData, Collection<MemberDescription> members,
        ClassicGroupState state, Node coordinator, Set<AclOperation> authorizedOperations) {
    public ClassicGroupDescription(String groupId, String protocol, String protocolData,
            Collection<MemberDescription> members, ClassicGroupState state, Node coordinator) {
        this(groupId, protocol, protocolData, members, state, coordinator, Set.of());
    }

    /// Whether it only has offsets, which somebody commits who is no member.
    public boolean isSimpleConsumerGroup() {
        return protocol.isEmpty();
    }
}
