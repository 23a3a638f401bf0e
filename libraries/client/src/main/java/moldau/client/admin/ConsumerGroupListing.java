package moldau.client.admin;

import java.util.Optional;
import moldau.client.common.ConsumerGroupState;
import moldau.client.common.GroupState;
import moldau.client.common.GroupType;

/// A group of consumers, as it is listed.
///
/// @param isSimpleConsumerGroup whether the group only stores offsets, which are committed without membership
public record ConsumerGroupListing(
        String groupId, Optional<GroupState> groupState, Optional<GroupType> type, boolean isSimpleConsumerGroup) {
    public ConsumerGroupListing(String groupId, boolean isSimpleConsumerGroup) {
        this(groupId, Optional.empty(), Optional.empty(), isSimpleConsumerGroup);
    }

    public ConsumerGroupListing(String groupId, Optional<GroupState> groupState, boolean isSimpleConsumerGroup) {
        this(groupId, groupState, Optional.empty(), isSimpleConsumerGroup);
    }

    /// @deprecated Use the form with [GroupState].
    @Deprecated
    public ConsumerGroupListing(String groupId, boolean isSimpleConsumerGroup, Optional<ConsumerGroupState> state) {
        this(groupId, isSimpleConsumerGroup, state, Optional.empty());
    }

    /// @deprecated Use the form with [GroupState].
    @Deprecated
    public ConsumerGroupListing(
            String groupId, boolean isSimpleConsumerGroup, Optional<ConsumerGroupState> state,
                    Optional<GroupType> type) {
        this(groupId, state.map(it -> GroupState.parse(it.toString())), type, isSimpleConsumerGroup);
    }

    /// @deprecated Use the form with [GroupState].
    @Deprecated
    public Optional<ConsumerGroupState> state() {
        return groupState.map(it -> ConsumerGroupState.parse(it.toString()));
    }
}
