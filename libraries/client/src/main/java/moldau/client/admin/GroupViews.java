package moldau.client.admin;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import moldau.client.TopicPartition;
import moldau.client.common.GroupState;
import moldau.client.common.GroupType;
import moldau.client.common.Node;
import moldau.client.common.acl.AclOperation;
import moldau.client.consumer.OffsetAndMetadata;
import moldau.client.engine.admin.Committed;
import moldau.client.engine.admin.GroupDescription;
import moldau.wire.message.ListGroupsResponse;

/// Converts group coordinators' responses to the admin API's classes.
final class GroupViews {
    private GroupViews() {}

    static GroupListing listing(ListGroupsResponse.Group group) {
        return new GroupListing(group.groupId(), given(group.groupType()).map(GroupType::parse), group.protocolType(),
                given(group.groupState()).map(GroupState::parse));
    }

    private static Optional<String> given(String text) {
        return text == null || text.isEmpty() ? Optional.empty() : Optional.of(text);
    }

    static List<MemberDescription> members(GroupDescription group) {
        boolean isClassic = group.type() == GroupDescription.Type.CLASSIC;
        var members = new ArrayList<MemberDescription>();
        for (var each : group.members()) {
            members.add(new MemberDescription(each.id(), given(each.instance()), given(each.rack()), each.clientId(),
                    each.host(), new MemberAssignment(Set.copyOf(each.assigned())),
                    isClassic ? Optional.empty() : Optional.of(new MemberAssignment(Set.copyOf(each.target()))),
                    epoch(each.epoch()), speaksNew(each.speaks(), isClassic)));
        }
        return List.copyOf(members);
    }

    static ConsumerGroupDescription description(GroupDescription group, Node coordinator,
            Set<AclOperation> operations) {
        boolean isClassic = group.type() == GroupDescription.Type.CLASSIC;
        if (!group.protocolType().isEmpty() && !group.protocolType().equals("consumer")) {
            throw new IllegalArgumentException("Group " + group.group() + " has the protocol type "
                    + group.protocolType() + ", so it is not a consumer group. Use describeClassicGroups().");
        }
        return new ConsumerGroupDescription(group.group(), group.protocolType().isEmpty(), members(group),
                group.assignor(), isClassic ? GroupType.CLASSIC : GroupType.CONSUMER, GroupState.parse(group.state()),
                coordinator, operations, epoch(group.epoch()), epoch(group.targetEpoch()));
    }

    private static Optional<Integer> epoch(int epoch) {
        return epoch == GroupDescription.UNKNOWN ? Optional.empty() : Optional.of(epoch);
    }

    private static Optional<Boolean> speaksNew(GroupDescription.Speaks speaks, boolean isClassic) {
        if (isClassic || speaks == GroupDescription.Speaks.UNTOLD) return Optional.empty();
        return Optional.of(speaks == GroupDescription.Speaks.CONSUMER);
    }

    /// Converts committed offsets. A partition without a committed offset maps to null.
    ///
    /// @param wanted null for all partitions that have an offset
    static Map<TopicPartition, OffsetAndMetadata> offsets(
            Map<TopicPartition, Committed> committed, Collection<TopicPartition> wanted) {
        var found = new HashMap<TopicPartition, OffsetAndMetadata>();
        for (TopicPartition each : wanted == null ? committed.keySet() : wanted) {
            Committed at = committed.get(each);
            found.put(each, at == null ? null : new OffsetAndMetadata(at.offset(),
                    at.leaderEpoch() < 0 ? Optional.empty() : Optional.of(at.leaderEpoch()), at.metadata()));
        }
        return found;
    }
}
