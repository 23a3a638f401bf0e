package moldau.broker.access;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import moldau.broker.share.ShareStateMessages;
import moldau.state.share.ShareStateResult;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.acl.AclOperation;
import moldau.wire.acl.ResourceType;
import moldau.wire.message.AlterShareGroupOffsetsRequest;
import moldau.wire.message.AlterShareGroupOffsetsResponse;
import moldau.wire.message.DeleteShareGroupOffsetsRequest;
import moldau.wire.message.DeleteShareGroupOffsetsResponse;
import moldau.wire.message.DescribeShareGroupOffsetsRequest;
import moldau.wire.message.DescribeShareGroupOffsetsResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import moldau.wire.message.ShareAcknowledgeRequest;
import moldau.wire.message.ShareAcknowledgeResponse;
import moldau.wire.message.ShareFetchRequest;
import moldau.wire.message.ShareFetchResponse;
import moldau.wire.message.ShareGroupDescribeRequest;
import moldau.wire.message.ShareGroupDescribeResponse;
import moldau.wire.message.ShareGroupHeartbeatRequest;
import moldau.wire.message.ShareGroupHeartbeatResponse;

/// Authorizes the requests about the members, descriptions and offsets of share groups.
final class ShareScreens {
    private static final short REFUSED = Errors.GROUP_AUTHORIZATION_FAILED;
    private static final short TOPIC_REFUSED = Errors.TOPIC_AUTHORIZATION_FAILED;

    private ShareScreens() {}

    static Screened heartbeat(Access access, ShareGroupHeartbeatRequest question) {
        short error = Errors.NONE;
        if (!access.mayGroup(AclOperation.READ, question.groupId())) {
            error = REFUSED;
        } else if (question.subscribedTopicNames() != null) {
            for (String name : question.subscribedTopicNames()) {
                if (!access.mayTopic(AclOperation.DESCRIBE, name)) error = TOPIC_REFUSED;
            }
        }
        return error == Errors.NONE ? Screened.all(question)
                : Screened.refused(ShareGroupHeartbeatResponse.DEFAULT.withErrorCode(error));
    }

    /// Checks only the group. Topics are checked when they are read, because ACLs can change during a session.
    static Screened fetch(Access access, ShareFetchRequest question) {
        return member(access, question, question.groupId(), ShareFetchResponse.DEFAULT.withErrorCode(REFUSED));
    }

    static Screened acknowledge(Access access, ShareAcknowledgeRequest question) {
        return member(access, question, question.groupId(), ShareAcknowledgeResponse.DEFAULT.withErrorCode(REFUSED));
    }

    /// A request without a group id passes, because its handler rejects it.
    private static Screened member(Access access, Request question, String group, Response refusal) {
        return group == null || access.mayGroup(AclOperation.READ, group)
                ? Screened.all(question) : Screened.refused(refusal);
    }

    static Screened describe(Access access, ShareGroupDescribeRequest question) {
        var refused = new ArrayList<ShareGroupDescribeResponse.Group>(0);
        var rest = Access.sift(question.groupIds(), group -> access.mayGroup(AclOperation.DESCRIBE, group),
                group -> ShareGroupDescribeResponse.Group.DEFAULT.withGroupId(group).withErrorCode(REFUSED), refused);
        return Screened.part(question.withGroupIds(rest), ShareGroupDescribeResponse.class, answer ->
                answer.withGroups(Access.both(answer.groups().stream().map(group -> seen(access, group)).toList(),
                        refused)));
    }

    /// Replaces a group's description with an error unless the principal may describe all its assigned topics.
    private static ShareGroupDescribeResponse.Group seen(Access access, ShareGroupDescribeResponse.Group group) {
        for (var member : group.members()) {
            var names = new ArrayList<String>();
            for (var each : member.assignment().topicPartitions()) names.add(each.topicName());
            if (names.stream().allMatch(name -> sees(access, name))) continue;
            return ShareGroupDescribeResponse.Group.DEFAULT.withGroupId(group.groupId()).withErrorCode(TOPIC_REFUSED)
                    .withErrorMessage("The group reads topics that you are not authorized to describe.");
        }
        return group.withAuthorizedOperations(
                access.operations(group.authorizedOperations(), ResourceType.GROUP, group.groupId()));
    }

    /// Unauthorized topics are left out if the request asks for all topics, and get an error if it names them.
    static Screened describeOffsets(Access access, DescribeShareGroupOffsetsRequest question) {
        var refused = new ArrayList<DescribeShareGroupOffsetsResponse.Group>(0);
        var rest = Access.sift(question.groups(), group -> access.mayGroup(AclOperation.DESCRIBE, group.groupId()),
                group -> new DescribeShareGroupOffsetsResponse.Group(group.groupId(), List.of(), REFUSED, null),
                        refused);
        // The response is filtered without an audit entry, so denials of named topics are recorded here.
        rest.stream().filter(group -> group.topics() != null).flatMap(group -> group.topics().stream())
                .forEach(topic -> access.mayTopic(AclOperation.DESCRIBE, topic.topicName()));
        return Screened.part(question.withGroups(rest), DescribeShareGroupOffsetsResponse.class, answer -> {
            var groups = new ArrayList<DescribeShareGroupOffsetsResponse.Group>();
            for (int i = 0; i < rest.size(); i++) {
                boolean byName = rest.get(i).topics() != null;
                groups.add(answer.groups().get(i).withTopics(answer.groups().get(i).topics().stream()
                        .filter(topic -> byName || sees(access, topic.topicName()))
                        .map(topic -> sees(access, topic.topicName()) ? topic : hidden(topic))
                        .toList()));
            }
            return answer.withGroups(Access.both(groups, refused));
        });
    }

    private static DescribeShareGroupOffsetsResponse.Topic hidden(DescribeShareGroupOffsetsResponse.Topic topic) {
        return new DescribeShareGroupOffsetsResponse.Topic(topic.topicName(), Uuid.ZERO, topic.partitions().stream()
                .map(row -> new DescribeShareGroupOffsetsResponse.Partition(row.partitionIndex(), -1, 0, -1,
                        TOPIC_REFUSED, null, 0))
                .toList());
    }

    static Screened alterOffsets(Access access, AlterShareGroupOffsetsRequest question) {
        if (!access.mayGroup(AclOperation.READ, question.groupId())) {
            return Screened.refused(AlterShareGroupOffsetsResponse.DEFAULT.withErrorCode(REFUSED));
        }
        // Only a restore or a mirror may write the state of single records, which leaders trust.
        boolean hasState = question.topics().stream().flatMap(topic -> topic.partitions().stream())
                .anyMatch(row -> row.state().length > 0);
        if (hasState && !access.may(AclOperation.ALTER)) {
            return Screened.refused(
                    AlterShareGroupOffsetsResponse.DEFAULT.withErrorCode(Errors.CLUSTER_AUTHORIZATION_FAILED));
        }
        var refused = new ArrayList<AlterShareGroupOffsetsResponse.Topic>(0);
        var rest = Access.sift(question.topics(), topic -> access.mayTopic(AclOperation.READ, topic.topicName()),
                topic -> new AlterShareGroupOffsetsResponse.Topic(topic.topicName(), Uuid.ZERO,
                        topic.partitions().stream()
                        .map(row -> new AlterShareGroupOffsetsResponse.Partition(row.partitionIndex(), TOPIC_REFUSED,
                                null))
                        .toList()),
                refused);
        return Screened.part(question.withTopics(rest), AlterShareGroupOffsetsResponse.class,
                answer -> answer.withResponses(Access.both(answer.responses(), refused)));
    }

    static Screened deleteOffsets(Access access, DeleteShareGroupOffsetsRequest question) {
        if (!access.mayGroup(AclOperation.DELETE, question.groupId())) {
            return Screened.refused(DeleteShareGroupOffsetsResponse.DEFAULT.withErrorCode(REFUSED));
        }
        var refused = new ArrayList<DeleteShareGroupOffsetsResponse.Topic>(0);
        var rest = Access.sift(question.topics(), topic -> access.mayTopic(AclOperation.READ, topic.topicName()),
                topic -> new DeleteShareGroupOffsetsResponse.Topic(topic.topicName(), Uuid.ZERO, TOPIC_REFUSED, null),
                refused);
        return Screened.part(question.withTopics(rest), DeleteShareGroupOffsetsResponse.class,
                answer -> answer.withResponses(Access.both(answer.responses(), refused)));
    }

    /// Authorizes the share state APIs, which only brokers send to share coordinators.
    static Screened state(Access access, Request question) {
        return access.may(AclOperation.CLUSTER_ACTION) ? Screened.all(question)
                : Screened.refused(ShareStateMessages.response(question,
                        Stream.generate(() -> ShareStateResult.refusal(Errors.CLUSTER_AUTHORIZATION_FAILED,
                                null)).iterator()));
    }

    private static boolean sees(Access access, String topic) {
        return access.sees(AclOperation.DESCRIBE, ResourceType.TOPIC, topic);
    }
}
