package moldau.client.admin;

import java.util.Optional;
import moldau.client.common.GroupState;
import moldau.client.common.GroupType;

/// A group, as it is listed.
public record GroupListing(
        String groupId, Optional<GroupType> type, String protocol, Optional<GroupState> groupState) {
    /// Returns whether the group only stores offsets, which are committed without membership.
    public boolean isSimpleConsumerGroup() {
        return type.filter(GroupType.CLASSIC::equals).isPresent() && protocol.isEmpty();
    }
}
