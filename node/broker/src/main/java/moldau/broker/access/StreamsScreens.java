package moldau.broker.access;

import java.util.ArrayList;
import moldau.state.group.GroupErrors;
import moldau.state.streams.GroupTopology;
import moldau.wire.Errors;
import moldau.wire.acl.AclOperation;
import moldau.wire.acl.ResourceType;
import moldau.wire.message.StreamsGroupDescribeRequest;
import moldau.wire.message.StreamsGroupDescribeResponse;
import moldau.wire.message.StreamsGroupHeartbeatRequest;
import moldau.wire.message.StreamsGroupTopologyDescriptionUpdateRequest;
import moldau.wire.message.StreamsGroupTopologyDescriptionUpdateResponse;

/// Authorizes the requests of streams groups.
final class StreamsScreens {
    private static final short REFUSED = Errors.GROUP_AUTHORIZATION_FAILED;
    private static final short TOPIC_REFUSED = Errors.TOPIC_AUTHORIZATION_FAILED;

    private StreamsScreens() {}

    /// The permission to create internal topics is checked later, and only if one is missing.
    static Screened heartbeat(Access access, StreamsGroupHeartbeatRequest question) {
        if (!access.mayGroup(AclOperation.READ, question.groupId())) {
            return Screened.refused(GroupErrors.streamsGroupHeartbeat(REFUSED, null));
        }
        boolean seesAll = question.topology() == null || GroupTopology.of(question.topology()).allTopics().stream()
                .allMatch(each -> access.mayTopic(AclOperation.DESCRIBE, each));
        return seesAll ? Screened.all(question)
                : Screened.refused(GroupErrors.streamsGroupHeartbeat(TOPIC_REFUSED, null));
    }

    static Screened describeTopology(Access access, StreamsGroupTopologyDescriptionUpdateRequest question) {
        return access.mayGroup(AclOperation.READ, question.groupId()) ? Screened.all(question)
                : Screened.refused(StreamsGroupTopologyDescriptionUpdateResponse.DEFAULT.withErrorCode(REFUSED));
    }

    static Screened describe(Access access, StreamsGroupDescribeRequest question) {
        var refused = new ArrayList<StreamsGroupDescribeResponse.Group>(0);
        var rest = Access.sift(question.groupIds(), group -> access.mayGroup(AclOperation.DESCRIBE, group),
                group -> StreamsGroupDescribeResponse.Group.DEFAULT.withGroupId(group).withErrorCode(REFUSED), refused);
        return Screened.part(question.withGroupIds(rest), StreamsGroupDescribeResponse.class, answer ->
                answer.withGroups(Access.both(answer.groups().stream().map(group -> seen(access, group)).toList(),
                        refused)));
    }

    /// Replaces a group's description with an error unless the principal may describe all topics of its topology.
    private static StreamsGroupDescribeResponse.Group seen(Access access, StreamsGroupDescribeResponse.Group group) {
        if (group.errorCode() != Errors.NONE) return group;
        var names = new ArrayList<String>();
        for (var each : group.topology().subtopologies()) {
            names.addAll(each.sourceTopics());
            names.addAll(each.repartitionSinkTopics());
            for (var topic : each.repartitionSourceTopics()) names.add(topic.name());
            for (var topic : each.stateChangelogTopics()) names.add(topic.name());
        }
        if (!names.stream().allMatch(name -> access.sees(AclOperation.DESCRIBE, ResourceType.TOPIC, name))) {
            return StreamsGroupDescribeResponse.Group.DEFAULT.withGroupId(group.groupId()).withErrorCode(TOPIC_REFUSED)
                    .withErrorMessage("The group uses topics that you are not authorized to describe.");
        }
        return group.withAuthorizedOperations(
                access.operations(group.authorizedOperations(), ResourceType.GROUP, group.groupId()));
    }
}
