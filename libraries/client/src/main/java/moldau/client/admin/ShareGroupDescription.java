package moldau.client.admin;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import moldau.client.common.GroupState;
import moldau.client.common.Node;
import moldau.client.common.acl.AclOperation;

/// A share group and its members.
///
/// @param authorizedOperations null unless they were asked for
public record ShareGroupDescription(
        String groupId, Collection<ShareMemberDescription> members, GroupState groupState, Node coordinator,
        int groupEpoch, int targetAssignmentEpoch, Set<AclOperation> authorizedOperations) {
    public ShareGroupDescription {
        groupId = Objects.requireNonNullElse(groupId, "");
        members = members == null ? List.of() : List.copyOf(members);
    }

    public ShareGroupDescription(
            String groupId, Collection<ShareMemberDescription> members, GroupState groupState, Node coordinator,
            int groupEpoch, int targetAssignmentEpoch) {
        this(groupId, members, groupState, coordinator, groupEpoch, targetAssignmentEpoch, Set.of());
    }
}
