package moldau.client.admin;

import java.util.Set;
import java.util.stream.Collectors;
import moldau.client.common.ConsumerGroupState;
import moldau.client.common.GroupState;
import moldau.client.common.GroupType;

/// Options for [Admin#listConsumerGroups].
public class ListConsumerGroupsOptions extends AbstractOptions<ListConsumerGroupsOptions> {
    private Set<GroupState> groupStates = Set.of();
    private Set<GroupType> types = Set.of();

    /// Lists only groups in these states. An empty set lists all.
    public ListConsumerGroupsOptions inGroupStates(Set<GroupState> groupStates) {
        this.groupStates = groupStates == null ? Set.of() : Set.copyOf(groupStates);
        return this;
    }

    /// Lists only groups of these types. An empty set lists all.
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

    /// @deprecated Use the form with [GroupState].
    @Deprecated
    public ListConsumerGroupsOptions inStates(Set<ConsumerGroupState> states) {
        return inGroupStates(states == null ? null
                : states.stream().map(it -> GroupState.parse(it.toString())).collect(Collectors.toSet()));
    }

    /// @deprecated Use the form with [GroupState].
    @Deprecated
    public Set<ConsumerGroupState> states() {
        return groupStates.stream().map(it -> ConsumerGroupState.parse(it.toString())).collect(Collectors.toSet());
    }
}
