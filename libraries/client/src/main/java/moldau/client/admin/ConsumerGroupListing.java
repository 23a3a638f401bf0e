package moldau.client.admin;

import java.util.Optional;
import moldau.client.common.ConsumerGroupState;
import moldau.client.common.GroupState;
import moldau.client.common.GroupType;

/// A group of consumers in a list.
///
/// @param isSimpleConsumerGroup whether it only has offsets, which somebody commits who is no member
public record ConsumerGroupListing(
        String groupId, Optional<GroupState> groupState, Optional<GroupType> type, boolean isSimpleConsumerGroup) {
    public ConsumerGroupListing(String groupId, boolean isSimpleConsumerGroup) {
        this(groupId, Optional.empty(), Optional.empty(), isSimpleConsumerGroup);
    }

    public ConsumerGroupListing(String groupId, Optional<GroupState> groupState, boolean isSimpleConsumerGroup) {
        this(groupId, groupState, Optional.empty(), isSimpleConsumerGroup);
    }

    /// @deprecated states are a [GroupState]
    @Deprecated
    public ConsumerGroupListing(String groupId, boolean isSimpleConsumerGroup, Optional<ConsumerGroupState> state) {
        this(groupId, isSimpleConsumerGroup, state, Optional.empty());
    }

    /// @deprecated states are a [GroupState]
    @Deprecated
    public ConsumerGroupListing(
            String groupId, boolean isSimpleConsumerGroup, Optional<ConsumerGroupState> state,
                    Optional<GroupType> type) {
        this(groupId, state.map(it -> GroupState.parse(it.toString())), type, isSimpleConsumerGroup);
    }

    /// @deprecated states are a [GroupState]
    @Deprecated
    public Optional<ConsumerGroupState> state() {
        return groupState.map(it -> ConsumerGroupState.parse(it.toString()));
    }
}
