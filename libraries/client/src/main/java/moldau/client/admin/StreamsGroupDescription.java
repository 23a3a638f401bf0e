package moldau.client.admin;

import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import moldau.client.common.GroupState;
import moldau.client.common.Node;
import moldau.client.common.acl.AclOperation;

/// Describes a streams group.
///
/// @param authorizedOperations null unless they were requested
public record StreamsGroupDescription(
        String groupId, int groupEpoch, int targetAssignmentEpoch, int topologyEpoch,
        Collection<StreamsGroupSubtopologyDescription> subtopologies,
        Collection<StreamsGroupMemberDescription> members, GroupState groupState, Node coordinator,
        Set<AclOperation> authorizedOperations, Optional<StreamsGroupTopologyDescription> topologyDescription,
        StreamsGroupTopologyDescriptionStatus topologyDescriptionStatus, Optional<String> assignorName) {
    public StreamsGroupDescription(String groupId, int groupEpoch, int targetAssignmentEpoch, int topologyEpoch,
            Collection<StreamsGroupSubtopologyDescription> subtopologies,
            Collection<StreamsGroupMemberDescription> members, GroupState groupState, Node coordinator,
            Set<AclOperation> authorizedOperations) {
        this(groupId, groupEpoch, targetAssignmentEpoch, topologyEpoch, subtopologies, members, groupState, coordinator,
                authorizedOperations, Optional.empty(), StreamsGroupTopologyDescriptionStatus.NOT_REQUESTED,
                Optional.empty());
    }
}
