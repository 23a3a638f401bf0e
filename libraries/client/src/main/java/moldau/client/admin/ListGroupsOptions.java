package moldau.client.admin;

import java.util.Set;
import moldau.client.common.GroupState;
import moldau.client.common.GroupType;

/// Options for [Admin#listGroups].
public class ListGroupsOptions extends AbstractOptions<ListGroupsOptions> {
    private Set<GroupState> groupStates = Set.of();
    private Set<String> protocolTypes = Set.of();
    private Set<GroupType> types = Set.of();

    /// Lists only groups of consumers, with either protocol.
    public static ListGroupsOptions forConsumerGroups() {
        return new ListGroupsOptions().withTypes(Set.of(GroupType.CLASSIC, GroupType.CONSUMER))
                .withProtocolTypes(Set.of("", "consumer"));
    }

    public static ListGroupsOptions forShareGroups() {
        return new ListGroupsOptions().withTypes(Set.of(GroupType.SHARE));
    }

    public static ListGroupsOptions forStreamsGroups() {
        return new ListGroupsOptions().withTypes(Set.of(GroupType.STREAMS));
    }

    /// Lists only groups in these states. An empty set lists all.
    public ListGroupsOptions inGroupStates(Set<GroupState> groupStates) {
        this.groupStates = groupStates == null ? Set.of() : Set.copyOf(groupStates);
        return this;
    }

    /// Lists only groups with these protocol types. An empty set lists all.
    public ListGroupsOptions withProtocolTypes(Set<String> protocolTypes) {
        this.protocolTypes = protocolTypes == null ? Set.of() : Set.copyOf(protocolTypes);
        return this;
    }

    /// Lists only groups of these types. An empty set lists all.
    public ListGroupsOptions withTypes(Set<GroupType> types) {
        this.types = types == null ? Set.of() : Set.copyOf(types);
        return this;
    }

    public Set<GroupState> groupStates() {
        return groupStates;
    }

    public Set<String> protocolTypes() {
        return protocolTypes;
    }

    public Set<GroupType> types() {
        return types;
    }
}
