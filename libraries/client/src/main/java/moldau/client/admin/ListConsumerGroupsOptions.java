package moldau.client.admin;

import java.util.Set;
import java.util.stream.Collectors;
import moldau.client.common.ConsumerGroupState;
import moldau.client.common.GroupState;
import moldau.client.common.GroupType;

/// Which groups of consumers are listed.
public class ListConsumerGroupsOptions extends AbstractOptions<ListConsumerGroupsOptions> {
    private Set<GroupState> groupStates = Set.of();
    private Set<GroupType> types = Set.of();

    /// @param groupStates none for all
    public ListConsumerGroupsOptions inGroupStates(Set<GroupState> groupStates) {
        this.groupStates = groupStates == null ? Set.of() : Set.copyOf(groupStates);
        return this;
    }

    /// @param types none for all
    public ListConsumerGroupsOptions withTypes(Set<GroupType> types) {
        this.types = types == null ? Set.of() : Set.copyOf(types);
        return this;
    }

    public Set<GroupState> groupStates() {
        return groupStates;
    }

    public Set<GroupType> types() {
        return types;
    }

    /// @deprecated states are a [GroupState]
    @Deprecated
    public ListConsumerGroupsOptions inStates(Set<ConsumerGroupState> states) {
        return inGroupStates(states == null ? null
                : states.stream().map(it -> GroupState.parse(it.toString())).collect(Collectors.toSet()));
    }

    /// @deprecated states are a [GroupState]
    @Deprecated
    public Set<ConsumerGroupState> states() {
        return groupStates.stream().map(it -> ConsumerGroupState.parse(it.toString())).collect(Collectors.toSet());
    }
}
