package moldau.client.admin;

import java.util.Collection;
import java.util.Set;
import moldau.client.common.ClassicGroupState;
import moldau.client.common.Node;
import moldau.client.common.acl.AclOperation;

/// Describes a classic group of any protocol type.
///
/// @param protocol the protocol type, such as `consumer` or `connect`
/// @param protocolData the protocol that the members have agreed on; for consumers, the assignor
/// @param authorizedOperations null unless they were requested
public record ClassicGroupDescription(
        String groupId, String protocol, String protocolData, Collection<MemberDescription> members,
        ClassicGroupState state, Node coordinator, Set<AclOperation> authorizedOperations) {
    public ClassicGroupDescription(String groupId, String protocol, String protocolData,
            Collection<MemberDescription> members, ClassicGroupState state, Node coordinator) {
        this(groupId, protocol, protocolData, members, state, coordinator, Set.of());
    }

    /// Returns whether the group only stores offsets, which are committed without membership.
    public boolean isSimpleConsumerGroup() {
        return protocol.isEmpty();
    }
}
