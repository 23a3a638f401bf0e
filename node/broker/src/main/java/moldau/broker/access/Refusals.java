package moldau.broker.access;

import java.util.List;
import moldau.broker.controller.Unanswered;
import moldau.wire.Errors;
import moldau.wire.message.AddRaftVoterRequest;
import moldau.wire.message.AddRaftVoterResponse;
import moldau.wire.message.AllocateProducerIdsRequest;
import moldau.wire.message.AllocateProducerIdsResponse;
import moldau.wire.message.AlterClientQuotasRequest;
import moldau.wire.message.AlterPartitionReassignmentsRequest;
import moldau.wire.message.AlterPartitionReassignmentsResponse;
import moldau.wire.message.AlterPartitionRequest;
import moldau.wire.message.AlterPartitionResponse;
import moldau.wire.message.AlterReplicaLogDirsRequest;
import moldau.wire.message.AlterReplicaLogDirsResponse;
import moldau.wire.message.AlterUserScramCredentialsRequest;
import moldau.wire.message.AssignReplicasToDirsRequest;
import moldau.wire.message.AssignReplicasToDirsResponse;
import moldau.wire.message.BeginQuorumEpochRequest;
import moldau.wire.message.BeginQuorumEpochResponse;
import moldau.wire.message.BrokerHeartbeatRequest;
import moldau.wire.message.BrokerHeartbeatResponse;
import moldau.wire.message.BrokerRegistrationRequest;
import moldau.wire.message.BrokerRegistrationResponse;
import moldau.wire.message.ControllerRegistrationRequest;
import moldau.wire.message.ControllerRegistrationResponse;
import moldau.wire.message.CreateAclsRequest;
import moldau.wire.message.CreateAclsResponse;
import moldau.wire.message.DeleteAclsRequest;
import moldau.wire.message.DeleteAclsResponse;
import moldau.wire.message.DescribeAclsRequest;
import moldau.wire.message.DescribeAclsResponse;
import moldau.wire.message.DescribeClientQuotasRequest;
import moldau.wire.message.DescribeClientQuotasResponse;
import moldau.wire.message.DescribeLogDirsRequest;
import moldau.wire.message.DescribeLogDirsResponse;
import moldau.wire.message.DescribeQuorumRequest;
import moldau.wire.message.DescribeQuorumResponse;
import moldau.wire.message.DescribeUserScramCredentialsRequest;
import moldau.wire.message.DescribeUserScramCredentialsResponse;
import moldau.wire.message.ElectLeadersRequest;
import moldau.wire.message.ElectLeadersResponse;
import moldau.wire.message.EndQuorumEpochRequest;
import moldau.wire.message.EndQuorumEpochResponse;
import moldau.wire.message.EnvelopeRequest;
import moldau.wire.message.EnvelopeResponse;
import moldau.wire.message.FetchSnapshotRequest;
import moldau.wire.message.FetchSnapshotResponse;
import moldau.wire.message.ListConfigResourcesRequest;
import moldau.wire.message.ListConfigResourcesResponse;
import moldau.wire.message.ListPartitionReassignmentsRequest;
import moldau.wire.message.ListPartitionReassignmentsResponse;
import moldau.wire.message.RemoveRaftVoterRequest;
import moldau.wire.message.RemoveRaftVoterResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import moldau.wire.message.UnregisterBrokerRequest;
import moldau.wire.message.UnregisterBrokerResponse;
import moldau.wire.message.UnregisterControllerRequest;
import moldau.wire.message.UnregisterControllerResponse;
import moldau.wire.message.UpdateFeaturesRequest;
import moldau.wire.message.UpdateFeaturesResponse;
import moldau.wire.message.UpdateRaftVoterRequest;
import moldau.wire.message.UpdateRaftVoterResponse;
import moldau.wire.message.VoteRequest;
import moldau.wire.message.VoteResponse;

/// Builds the CLUSTER_AUTHORIZATION_FAILED response of each API. If a response has no top-level error code, each entry
/// gets the error.
final class Refusals {
    private static final short REFUSED = Errors.CLUSTER_AUTHORIZATION_FAILED;
    private static final int ELECTION_ERROR = 1;

    private Refusals() {}

    static Response whole(Request question, int version) {
        return switch (question) {
            case ListConfigResourcesRequest _ -> ListConfigResourcesResponse.DEFAULT.withErrorCode(REFUSED);
            case DescribeClientQuotasRequest _ -> DescribeClientQuotasResponse.DEFAULT
                    .withErrorCode(REFUSED).withErrorMessage(text()).withEntries(null);
            case AlterClientQuotasRequest _, AlterUserScramCredentialsRequest _ ->
                    Unanswered.any(question, REFUSED, text());
            case DescribeAclsRequest _ -> DescribeAclsResponse.DEFAULT
                    .withErrorCode(REFUSED).withErrorMessage(text());
            case CreateAclsRequest it -> CreateAclsResponse.DEFAULT.withResults(it.creations().stream()
                    .map(_ -> new CreateAclsResponse.Creation(REFUSED, text())).toList());
            case DeleteAclsRequest it -> DeleteAclsResponse.DEFAULT.withFilterResults(it.filters().stream()
                    .map(_ -> DeleteAclsResponse.Filter.DEFAULT.withErrorCode(REFUSED).withErrorMessage(text()))
                    .toList());
            case DescribeLogDirsRequest _ -> DescribeLogDirsResponse.DEFAULT.withErrorCode(REFUSED);
            case AlterReplicaLogDirsRequest it -> alterLogDirs(it);
            case DescribeQuorumRequest _ -> DescribeQuorumResponse.DEFAULT.withErrorCode(REFUSED);
            case DescribeUserScramCredentialsRequest _ -> DescribeUserScramCredentialsResponse.DEFAULT
                    .withErrorCode(REFUSED).withErrorMessage(text());
            case ListPartitionReassignmentsRequest _ -> ListPartitionReassignmentsResponse.DEFAULT
                    .withErrorCode(REFUSED).withErrorMessage(text());
            case AlterPartitionReassignmentsRequest _ -> AlterPartitionReassignmentsResponse.DEFAULT
                    .withErrorCode(REFUSED).withErrorMessage(text());
            case ElectLeadersRequest it -> elect(it, version);
            case UpdateFeaturesRequest _ -> UpdateFeaturesResponse.DEFAULT
                    .withErrorCode(REFUSED).withErrorMessage(text());
            case UnregisterBrokerRequest _ -> UnregisterBrokerResponse.DEFAULT
                    .withErrorCode(REFUSED).withErrorMessage(text());
            case UnregisterControllerRequest _ -> UnregisterControllerResponse.DEFAULT.withErrorCode(REFUSED);
            case AddRaftVoterRequest _ -> AddRaftVoterResponse.DEFAULT.withErrorCode(REFUSED);
            case RemoveRaftVoterRequest _ -> RemoveRaftVoterResponse.DEFAULT.withErrorCode(REFUSED);
            default -> amongNodes(question);
        };
    }

    private static Response amongNodes(Request question) {
        return switch (question) {
            case FetchSnapshotRequest _ -> FetchSnapshotResponse.DEFAULT.withErrorCode(REFUSED);
            case VoteRequest _ -> VoteResponse.DEFAULT.withErrorCode(REFUSED);
            case BeginQuorumEpochRequest _ -> BeginQuorumEpochResponse.DEFAULT.withErrorCode(REFUSED);
            case EndQuorumEpochRequest _ -> EndQuorumEpochResponse.DEFAULT.withErrorCode(REFUSED);
            case UpdateRaftVoterRequest _ -> UpdateRaftVoterResponse.DEFAULT.withErrorCode(REFUSED);
            case EnvelopeRequest _ -> EnvelopeResponse.DEFAULT.withErrorCode(REFUSED).withResponseData(null);
            case BrokerRegistrationRequest _ -> BrokerRegistrationResponse.DEFAULT.withErrorCode(REFUSED);
            case BrokerHeartbeatRequest _ -> BrokerHeartbeatResponse.DEFAULT.withErrorCode(REFUSED);
            case ControllerRegistrationRequest _ -> ControllerRegistrationResponse.DEFAULT.withErrorCode(REFUSED);
            case AllocateProducerIdsRequest _ -> AllocateProducerIdsResponse.DEFAULT.withErrorCode(REFUSED);
            case AlterPartitionRequest _ -> AlterPartitionResponse.DEFAULT.withErrorCode(REFUSED);
            case AssignReplicasToDirsRequest _ -> AssignReplicasToDirsResponse.DEFAULT.withErrorCode(REFUSED);
            default -> throw new AssertionError("needs no right to the cluster: " + question.api());
        };
    }

    private static String text() {
        return Errors.message(REFUSED);
    }

    private static Response alterLogDirs(AlterReplicaLogDirsRequest question) {
        return AlterReplicaLogDirsResponse.DEFAULT.withResults(question.dirs().stream()
                .flatMap(dir -> dir.topics().stream())
                .map(topic -> new AlterReplicaLogDirsResponse.Topic(topic.name(), topic.partitions().stream()
                        .map(index -> new AlterReplicaLogDirsResponse.Partition(index, REFUSED)).toList()))
                .toList());
    }

    private static Response elect(ElectLeadersRequest question, int version) {
        List<ElectLeadersResponse.Topic> rows = question.topicPartitions() == null ? List.of()
                : question.topicPartitions().stream()
                .map(topic -> new ElectLeadersResponse.Topic(topic.topic(), topic.partitions().stream()
                        .map(index -> new ElectLeadersResponse.Partition(index, REFUSED, text())).toList()))
                .toList();
        return ElectLeadersResponse.DEFAULT.withReplicaElectionResults(rows)
                .withErrorCode(version < ELECTION_ERROR ? Errors.NONE : REFUSED);
    }
}
