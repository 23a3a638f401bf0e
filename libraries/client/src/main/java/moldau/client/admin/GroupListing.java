package moldau.client.admin;

import java.util.Optional;
import moldau.client.common.GroupState;
import moldau.client.common.GroupType;

/// A group in a list.
public record GroupListing(
        String groupId, Optional<GroupType> type, String protocol, Optional<GroupState> groupState) {
    /// Whether it only has offsets, which somebody commits who is no member.
    public boolean isSimpleConsumerGroup() {
        return type.filter(GroupType.CLASSIC::equals).isPresent() && protocol.isEmpty();
    }
}
