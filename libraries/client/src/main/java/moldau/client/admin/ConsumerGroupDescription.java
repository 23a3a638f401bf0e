package moldau.client.admin;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import moldau.client.common.ConsumerGroupState;
import moldau.client.common.GroupState;
import moldau.client.common.GroupType;
import moldau.client.common.Node;
import moldau.client.common.acl.AclOperation;

/// Describes a group of consumers.
///
/// @param groupEpoch empty in a classic group
/// @param targetAssignmentEpoch the group epoch of the target assignment; empty in a classic group
/// @param authorizedOperations null unless they were requested
public record ConsumerGroupDescription(
        String groupId, boolean isSimpleConsumerGroup, Collection<MemberDescription> members, String partitionAssignor,
        GroupType type, GroupState groupState, Node coordinator, Set<AclOperation> authorizedOperations,
        Optional<Integer> groupEpoch, Optional<Integer> targetAssignmentEpoch) {
    public ConsumerGroupDescription {
        groupId = Objects.toString(groupId, "");
        members = members == null ? List.of() : List.copyOf(members);
        partitionAssignor = Objects.toString(partitionAssignor, "");
    }

    /// @deprecated Use the form with [GroupState].
    @Deprecated
    public ConsumerGroupDescription(String groupId, boolean isSimpleConsumerGroup,
            Collection<MemberDescription> members,
            String partitionAssignor, ConsumerGroupState state, Node coordinator) {
        this(groupId, isSimpleConsumerGroup, members, partitionAssignor, state, coordinator, Set.of());
    }

    /// @deprecated Use the form with [GroupState].
    @Deprecated
    public ConsumerGroupDescription(String groupId, boolean isSimpleConsumerGroup,
            Collection<MemberDescription> members,
            String partitionAssignor, ConsumerGroupState state, Node coordinator,
            Set<AclOperation> authorizedOperations) {
        this(groupId, isSimpleConsumerGroup, members, partitionAssignor, GroupType.CLASSIC, state, coordinator,
                authorizedOperations);
    }

    /// @deprecated Use the form with [GroupState].
    @Deprecated
    public ConsumerGroupDescription(String groupId, boolean isSimpleConsumerGroup,
            Collection<MemberDescription> members,
            String partitionAssignor, GroupType type, ConsumerGroupState state, Node coordinator,
            Set<AclOperation> authorizedOperations) {
        this(groupId, isSimpleConsumerGroup, members, partitionAssignor, type, GroupState.parse(state.toString()),
                coordinator, authorizedOperations, Optional.empty(), Optional.empty());
    }

    /// @deprecated Use the form with [GroupState].
    @Deprecated
    public ConsumerGroupState state() {
        return ConsumerGroupState.parse(groupState.toString());
    }
}
