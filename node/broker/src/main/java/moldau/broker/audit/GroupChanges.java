package moldau.broker.audit;

import java.util.List;
import moldau.base.audit.AuditEntry.Activity;
import moldau.base.audit.Resource;
import moldau.broker.audit.Change.Results;
import moldau.state.cluster.ClusterImage;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.message.AlterShareGroupOffsetsRequest;
import moldau.wire.message.AlterShareGroupOffsetsResponse;
import moldau.wire.message.DeleteGroupsRequest;
import moldau.wire.message.DeleteGroupsResponse;
import moldau.wire.message.DeleteShareGroupOffsetsRequest;
import moldau.wire.message.DeleteShareGroupOffsetsResponse;
import moldau.wire.message.LeaveGroupRequest;
import moldau.wire.message.LeaveGroupResponse;
import moldau.wire.message.OffsetCommitRequest;
import moldau.wire.message.OffsetCommitResponse;
import moldau.wire.message.OffsetDeleteRequest;
import moldau.wire.message.OffsetDeleteResponse;

/// Describes the changes that admin clients and other non-members make to a group.
final class GroupChanges {
    private GroupChanges() {}

    private static Resource of(String group, String topic) {
        return Resource.group(group).with("topic", topic);
    }

    /// A reset is a commit from outside the group. So is each commit of a consumer that assigns its own partitions,
    /// and the protocol does not tell them apart.
    static List<Change> of(OffsetCommitRequest question, OffsetCommitResponse answer, ClusterImage image) {
        var results = new Results(Errors.NONE);
        for (var topic : answer.topics()) {
            for (var each : topic.partitions()) {
                results.put(topic.name(), each.partitionIndex(), each.errorCode());
                results.put(topic.topicId(), each.partitionIndex(), each.errorCode());
            }
        }
        var all = new Change.Partitions(Activity.UPDATE, "offsets");
        for (var topic : question.topics()) {
            boolean isById = !topic.topicId().equals(Uuid.ZERO);
            Resource about = of(question.groupId(), isById ? TopicChanges.name(topic.topicId(), image) : topic.name());
            for (var each : topic.partitions()) {
                all.add(about, each.partitionIndex() + ":" + each.committedOffset(),
                        results.get(isById ? topic.topicId() : topic.name(), each.partitionIndex()));
            }
        }
        return all.changes();
    }

    static List<Change> of(OffsetDeleteRequest question, OffsetDeleteResponse answer) {
        var results = new Results(answer.errorCode());
        for (var topic : answer.topics()) {
            for (var each : topic.partitions()) results.put(topic.name(), each.partitionIndex(), each.errorCode());
        }
        var all = new Change.Partitions(Activity.DELETE, "partitions");
        for (var topic : question.topics()) {
            for (var each : topic.partitions()) {
                all.add(of(question.groupId(), topic.name()), each.partitionIndex(),
                        results.get(topic.name(), each.partitionIndex()));
            }
        }
        return all.changes();
    }

    static List<Change> of(DeleteGroupsRequest question, DeleteGroupsResponse answer) {
        var results = Results.of(answer.results(), it -> it.groupId(), it -> it.errorCode());
        return question.groupsNames().stream()
                .map(name -> new Change(Activity.DELETE, Resource.group(name), results.get(name))).toList();
    }

    /// Whether an admin removes members. A consumer that leaves lists only itself, with its member id. An admin client
    /// names a static member without that id, or mentions "admin" in the reason.
    static boolean isRemoval(LeaveGroupRequest question) {
        return question.members().size() > 1 || question.members().stream()
                .anyMatch(it -> it.memberId().isEmpty() || it.reason() != null && it.reason().contains("admin"));
    }

    static List<Change> of(LeaveGroupRequest question, LeaveGroupResponse answer) {
        var results = new Results(answer.errorCode());
        for (var each : answer.members()) {
            results.put(member(each.groupInstanceId(), each.memberId()), each.errorCode());
        }
        return question.members().stream().map(it -> member(it.groupInstanceId(), it.memberId())).map(member ->
                new Change(Activity.UPDATE, Resource.group(question.groupId()).with("member", member),
                        results.get(member))).toList();
    }

    private static String member(String instanceId, String memberId) {
        return instanceId != null ? instanceId : memberId;
    }

    static List<Change> of(AlterShareGroupOffsetsRequest question, AlterShareGroupOffsetsResponse answer) {
        var results = new Results(answer.errorCode());
        for (var topic : answer.responses()) {
            for (var each : topic.partitions()) results.put(topic.topicName(), each.partitionIndex(), each.errorCode());
        }
        var all = new Change.Partitions(Activity.UPDATE, "offsets");
        for (var topic : question.topics()) {
            for (var each : topic.partitions()) {
                all.add(of(question.groupId(), topic.topicName()), each.partitionIndex() + ":" + each.startOffset(),
                        results.get(topic.topicName(), each.partitionIndex()));
            }
        }
        return all.changes();
    }

    static List<Change> of(DeleteShareGroupOffsetsRequest question, DeleteShareGroupOffsetsResponse answer) {
        var results = new Results(answer.errorCode());
        for (var each : answer.responses()) results.put(each.topicName(), each.errorCode());
        return question.topics().stream().map(it -> new Change(Activity.DELETE,
                of(question.groupId(), it.topicName()), results.get(it.topicName()))).toList();
    }
}
