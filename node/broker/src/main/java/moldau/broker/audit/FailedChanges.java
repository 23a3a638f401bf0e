package moldau.broker.audit;

import moldau.base.audit.Audit;
import moldau.broker.controller.Unanswered;
import moldau.wire.Errors;
import moldau.wire.message.AlterReplicaLogDirsRequest;
import moldau.wire.message.AlterReplicaLogDirsResponse;
import moldau.wire.message.AlterShareGroupOffsetsRequest;
import moldau.wire.message.AlterShareGroupOffsetsResponse;
import moldau.wire.message.BrokerRegistrationRequest;
import moldau.wire.message.ControllerRegistrationRequest;
import moldau.wire.message.DeleteGroupsRequest;
import moldau.wire.message.DeleteGroupsResponse;
import moldau.wire.message.DeleteRecordsRequest;
import moldau.wire.message.DeleteRecordsResponse;
import moldau.wire.message.DeleteShareGroupOffsetsRequest;
import moldau.wire.message.DeleteShareGroupOffsetsResponse;
import moldau.wire.message.DescribeDelegationTokenRequest;
import moldau.wire.message.DescribeDelegationTokenResponse;
import moldau.wire.message.DescribeUserScramCredentialsRequest;
import moldau.wire.message.DescribeUserScramCredentialsResponse;
import moldau.wire.message.LeaveGroupRequest;
import moldau.wire.message.LeaveGroupResponse;
import moldau.wire.message.OffsetCommitRequest;
import moldau.wire.message.OffsetCommitResponse;
import moldau.wire.message.OffsetDeleteRequest;
import moldau.wire.message.OffsetDeleteResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import moldau.wire.message.WriteTxnMarkersRequest;
import moldau.wire.message.WriteTxnMarkersResponse;

/// The response to a change that has failed as a whole.
public final class FailedChanges {
    private FailedChanges() {}

    /// Returns the response to a change while the audit log refuses changes.
    ///
    /// @return null for a node's registration, without which the cluster would lose that node, and for the report of a
    ///     backup, which has already happened
    public static Response refusal(Request question) {
        boolean isRegistration = question instanceof BrokerRegistrationRequest
                || question instanceof ControllerRegistrationRequest;
        boolean isReport = question instanceof DescribeUserScramCredentialsRequest it && it.backup() != null;
        return isRegistration || isReport ? null : of(question, Errors.POLICY_VIOLATION, Audit.REFUSAL);
    }

    /// @param why null for the error's usual text
    static Response of(Request question, short error, String why) {
        return switch (question) {
            case DeleteRecordsRequest it -> DeleteRecordsResponse.DEFAULT.withTopics(it.topics().stream()
                    .map(topic -> new DeleteRecordsResponse.Topic(topic.name(), topic.partitions().stream()
                            .map(each -> new DeleteRecordsResponse.Partition(each.partitionIndex(), -1, error))
                            .toList()))
                    .toList());
            case OffsetCommitRequest it -> OffsetCommitResponse.DEFAULT.withTopics(it.topics().stream()
                    .map(topic -> new OffsetCommitResponse.Topic(topic.name(), topic.topicId(), topic.partitions()
                            .stream().map(each -> new OffsetCommitResponse.Partition(each.partitionIndex(), error))
                            .toList()))
                    .toList());
            case OffsetDeleteRequest _ -> OffsetDeleteResponse.DEFAULT.withErrorCode(error);
            case DeleteGroupsRequest it -> DeleteGroupsResponse.DEFAULT.withResults(it.groupsNames().stream()
                    .map(name -> new DeleteGroupsResponse.Group(name, error, why)).toList());
            case LeaveGroupRequest _ -> LeaveGroupResponse.DEFAULT.withErrorCode(error);
            case AlterShareGroupOffsetsRequest _ ->
                    AlterShareGroupOffsetsResponse.DEFAULT.withErrorCode(error).withErrorMessage(why);
            case DeleteShareGroupOffsetsRequest _ ->
                    DeleteShareGroupOffsetsResponse.DEFAULT.withErrorCode(error).withErrorMessage(why);
            case AlterReplicaLogDirsRequest it -> AlterReplicaLogDirsResponse.DEFAULT.withResults(it.dirs().stream()
                    .flatMap(dir -> dir.topics().stream())
                    .map(topic -> new AlterReplicaLogDirsResponse.Topic(topic.name(), topic.partitions().stream()
                            .map(index -> new AlterReplicaLogDirsResponse.Partition(index, error)).toList()))
                    .toList());
            case WriteTxnMarkersRequest it -> markers(it, error, why);
            case DescribeUserScramCredentialsRequest _ ->
                    DescribeUserScramCredentialsResponse.DEFAULT.withErrorCode(error).withErrorMessage(why);
            case DescribeDelegationTokenRequest _ -> DescribeDelegationTokenResponse.DEFAULT.withErrorCode(error);
            default -> Unanswered.any(question, error, why);
        };
    }

    private static Response markers(WriteTxnMarkersRequest question, short error, String why) {
        return new WriteTxnMarkersResponse(question.markers().stream()
                .map(marker -> new WriteTxnMarkersResponse.Marker(marker.producerId(), marker.topics().stream()
                        .map(topic -> new WriteTxnMarkersResponse.Topic(topic.name(), topic.partitionIndexes().stream()
                                .map(index -> new WriteTxnMarkersResponse.Partition(index, error)).toList()))
                        .toList()))
                .toList(),
                question.restores().stream()
                        .map(_ -> WriteTxnMarkersResponse.Restored.DEFAULT.withErrorCode(error).withErrorMessage(why))
                        .toList());
    }
}
