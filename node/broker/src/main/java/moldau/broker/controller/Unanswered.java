package moldau.broker.controller;

import java.util.List;
import java.util.TreeSet;
import moldau.wire.Errors;
import moldau.wire.message.*;

/// Answers of apis without an error of the whole, when the whole failed: the error in every row.
public final class Unanswered {
    private Unanswered() {}

    /// The answer to any of the controller's apis when none can be had.
    static Response any(Request question, short error) {
        return any(question, error, null);
    }

    /// @param why for the responses that have room for a message; null for the error's usual text
    public static Response any(Request question, short error, String why) {
        return switch (question) {
            case CreateTopicsRequest it -> createTopics(it, error, why);
            case DeleteTopicsRequest it -> deleteTopics(it, error, why);
            case CreatePartitionsRequest it -> createPartitions(it, error, why);
            case IncrementalAlterConfigsRequest it -> incrementalAlterConfigs(it, error, why);
            case AlterConfigsRequest it -> alterConfigs(it, error, why);
            case BrokerRegistrationRequest _ -> BrokerRegistrationResponse.DEFAULT.withErrorCode(error);
            case BrokerHeartbeatRequest _ -> BrokerHeartbeatResponse.DEFAULT.withErrorCode(error);
            case UnregisterBrokerRequest _ ->
                    UnregisterBrokerResponse.DEFAULT.withErrorCode(error).withErrorMessage(why);
            case UnregisterControllerRequest _ ->
                    UnregisterControllerResponse.DEFAULT.withErrorCode(error).withErrorMessage(why);
            case ControllerRegistrationRequest _ ->
                    ControllerRegistrationResponse.DEFAULT.withErrorCode(error);
            case AllocateProducerIdsRequest _ -> AllocateProducerIdsResponse.DEFAULT.withErrorCode(error);
            case UpdateFeaturesRequest _ ->
                    UpdateFeaturesResponse.DEFAULT.withErrorCode(error).withErrorMessage(why);
            case AlterPartitionRequest _ -> AlterPartitionResponse.DEFAULT.withErrorCode(error);
            case AssignReplicasToDirsRequest _ -> AssignReplicasToDirsResponse.DEFAULT.withErrorCode(error);
            case ElectLeadersRequest it -> electLeaders(it, error, why);
            case AlterPartitionReassignmentsRequest _ ->
                    AlterPartitionReassignmentsResponse.DEFAULT.withErrorCode(error).withErrorMessage(why);
            case ListPartitionReassignmentsRequest _ ->
                    ListPartitionReassignmentsResponse.DEFAULT.withErrorCode(error);
            case AlterClientQuotasRequest it -> alterClientQuotas(it, error, why);
            case AlterUserScramCredentialsRequest it -> alterUsers(it, error, why);
            case CreateDelegationTokenRequest _ -> CreateDelegationTokenResponse.DEFAULT.withErrorCode(error);
            case RenewDelegationTokenRequest _ -> RenewDelegationTokenResponse.DEFAULT.withErrorCode(error);
            case ExpireDelegationTokenRequest _ -> ExpireDelegationTokenResponse.DEFAULT.withErrorCode(error);
            case CreateAclsRequest it -> CreateAclsResponse.DEFAULT.withResults(it.creations().stream()
                    .map(each -> new CreateAclsResponse.Creation(error, why)).toList());
            case DeleteAclsRequest it -> DeleteAclsResponse.DEFAULT.withFilterResults(it.filters().stream()
                    .map(each -> new DeleteAclsResponse.Filter(error, why, List.of())).toList());
            case DescribeQuorumRequest _ -> DescribeQuorumResponse.DEFAULT.withErrorCode(
                    error == Errors.NOT_CONTROLLER ? Errors.NOT_LEADER_OR_FOLLOWER : error);
            case AddRaftVoterRequest _ -> AddRaftVoterResponse.DEFAULT.withErrorMessage(why).withErrorCode(
                    error == Errors.NOT_CONTROLLER ? Errors.NOT_LEADER_OR_FOLLOWER : error);
            case RemoveRaftVoterRequest _ -> RemoveRaftVoterResponse.DEFAULT.withErrorMessage(why).withErrorCode(
                    error == Errors.NOT_CONTROLLER ? Errors.NOT_LEADER_OR_FOLLOWER : error);
            default -> throw new AssertionError("not the controller's: " + question.api());
        };
    }

    /// Whether [#any] gave this answer, with that error.
    public static boolean isBy(Response response, short error) {
        return switch (response) {
            case CreateTopicsResponse it -> !it.topics().isEmpty()
                    && it.topics().getFirst().errorCode() == error;
            case DeleteTopicsResponse it -> !it.responses().isEmpty()
                    && it.responses().getFirst().errorCode() == error;
            case CreatePartitionsResponse it -> !it.results().isEmpty()
                    && it.results().getFirst().errorCode() == error;
            case IncrementalAlterConfigsResponse it -> !it.responses().isEmpty()
                    && it.responses().getFirst().errorCode() == error;
            case AlterConfigsResponse it -> !it.responses().isEmpty()
                    && it.responses().getFirst().errorCode() == error;
            case AlterClientQuotasResponse it -> !it.entries().isEmpty()
                    && it.entries().getFirst().errorCode() == error;
            case AlterUserScramCredentialsResponse it -> !it.results().isEmpty()
                    && it.results().getFirst().errorCode() == error;
            case CreateAclsResponse it -> !it.results().isEmpty()
                    && it.results().getFirst().errorCode() == error;
            case DeleteAclsResponse it -> !it.filterResults().isEmpty()
                    && it.filterResults().getFirst().errorCode() == error;
            case BrokerRegistrationResponse it -> it.errorCode() == error;
            case BrokerHeartbeatResponse it -> it.errorCode() == error;
            case UnregisterBrokerResponse it -> it.errorCode() == error;
            case UnregisterControllerResponse it -> it.errorCode() == error;
            case ControllerRegistrationResponse it -> it.errorCode() == error;
            case AllocateProducerIdsResponse it -> it.errorCode() == error;
            case UpdateFeaturesResponse it -> it.errorCode() == error;
            case AlterPartitionResponse it -> it.errorCode() == error;
            case AssignReplicasToDirsResponse it -> it.errorCode() == error;
            case ElectLeadersResponse it -> it.errorCode() == error || it.replicaElectionResults().stream()
                    .flatMap(topic -> topic.partitionResult().stream())
                    .anyMatch(partition -> partition.errorCode() == error);
            case AlterPartitionReassignmentsResponse it -> it.errorCode() == error;
            case ListPartitionReassignmentsResponse it -> it.errorCode() == error;
            case CreateDelegationTokenResponse it -> it.errorCode() == error;
            case RenewDelegationTokenResponse it -> it.errorCode() == error;
            case ExpireDelegationTokenResponse it -> it.errorCode() == error;
            case DescribeQuorumResponse it -> it.errorCode() == (error == Errors.NOT_CONTROLLER
                    ? Errors.NOT_LEADER_OR_FOLLOWER : error);
            case AddRaftVoterResponse it -> it.errorCode() == (error == Errors.NOT_CONTROLLER
                    ? Errors.NOT_LEADER_OR_FOLLOWER : error);
            case RemoveRaftVoterResponse it -> it.errorCode() == (error == Errors.NOT_CONTROLLER
                    ? Errors.NOT_LEADER_OR_FOLLOWER : error);
            default -> false;
        };
    }

    /// Version 0 has no error of the whole, so each partition gets it too.
    private static ElectLeadersResponse electLeaders(ElectLeadersRequest request, short error, String why) {
        List<ElectLeadersResponse.Topic> rows = request.topicPartitions() == null ? List.of()
                : request.topicPartitions().stream()
                        .map(topic -> new ElectLeadersResponse.Topic(topic.topic(), topic.partitions().stream()
                                .map(index -> new ElectLeadersResponse.Partition(index, error, why)).toList()))
                        .toList();
        return ElectLeadersResponse.DEFAULT.withErrorCode(error).withReplicaElectionResults(rows);
    }

    private static CreateTopicsResponse createTopics(CreateTopicsRequest request, short error, String why) {
        List<CreateTopicsResponse.Topic> rows = request.topics().stream()
                .map(topic -> CreateTopicsResponse.Topic.DEFAULT
                        .withName(topic.name()).withErrorCode(error).withErrorMessage(why))
                .toList();
        return CreateTopicsResponse.DEFAULT.withTopics(rows);
    }

    private static DeleteTopicsResponse deleteTopics(DeleteTopicsRequest request, short error, String why) {
        boolean byName = !request.topicNames().isEmpty();
        List<DeleteTopicsResponse.Topic> rows = byName
                ? request.topicNames().stream()
                        .map(name -> DeleteTopicsResponse.Topic.DEFAULT.withName(name).withErrorCode(error)
                                .withErrorMessage(why))
                        .toList()
                : request.topics().stream()
                        .map(topic -> DeleteTopicsResponse.Topic.DEFAULT
                                .withName(topic.name()).withTopicId(topic.topicId()).withErrorCode(error)
                                .withErrorMessage(why))
                        .toList();
        return DeleteTopicsResponse.DEFAULT.withResponses(rows);
    }

    private static CreatePartitionsResponse createPartitions(CreatePartitionsRequest request, short error, String why) {
        return CreatePartitionsResponse.DEFAULT.withResults(request.topics().stream()
                .map(topic -> CreatePartitionsResponse.Topic.DEFAULT
                        .withName(topic.name()).withErrorCode(error).withErrorMessage(why))
                .toList());
    }

    private static IncrementalAlterConfigsResponse incrementalAlterConfigs(
            IncrementalAlterConfigsRequest request, short error, String why) {
        return IncrementalAlterConfigsResponse.DEFAULT.withResponses(request.resources().stream()
                .map(resource -> IncrementalAlterConfigsResponse.Resource.DEFAULT
                        .withResourceType(resource.resourceType())
                        .withResourceName(resource.resourceName())
                        .withErrorCode(error).withErrorMessage(why))
                .toList());
    }

    private static AlterConfigsResponse alterConfigs(AlterConfigsRequest request, short error, String why) {
        return AlterConfigsResponse.DEFAULT.withResponses(request.resources().stream()
                .map(resource -> AlterConfigsResponse.Resource.DEFAULT
                        .withResourceType(resource.resourceType())
                        .withResourceName(resource.resourceName())
                        .withErrorCode(error).withErrorMessage(why))
                .toList());
    }

    /// Clients find a result by its entity, and fail over one that has none.
    private static Response alterClientQuotas(AlterClientQuotasRequest request, short error, String why) {
        return AlterClientQuotasResponse.DEFAULT.withEntries(request.entries().stream()
                .map(entry -> new AlterClientQuotasResponse.Entry(error, why, entry.entity().stream()
                        .map(part -> new AlterClientQuotasResponse.Entity(part.entityType(), part.entityName()))
                        .toList()))
                .toList());
    }

    private static Response alterUsers(AlterUserScramCredentialsRequest request, short error, String why) {
        var users = new TreeSet<String>();
        for (var each : request.deletions()) users.add(each.name());
        for (var each : request.upsertions()) users.add(each.name());
        return AlterUserScramCredentialsResponse.DEFAULT.withResults(users.stream()
                .map(user -> new AlterUserScramCredentialsResponse.User(user, error, why)).toList());
    }
}
