package moldau.broker.audit;

import java.util.List;
import moldau.base.audit.Actor;
import moldau.base.audit.AuditEntry;
import moldau.base.audit.Outcome;
import moldau.state.cluster.ClusterImage;
import moldau.wire.message.AlterClientQuotasRequest;
import moldau.wire.message.AlterClientQuotasResponse;
import moldau.wire.message.AlterConfigsRequest;
import moldau.wire.message.AlterConfigsResponse;
import moldau.wire.message.AlterShareGroupOffsetsRequest;
import moldau.wire.message.AlterShareGroupOffsetsResponse;
import moldau.wire.message.AlterUserScramCredentialsRequest;
import moldau.wire.message.AlterUserScramCredentialsResponse;
import moldau.wire.message.Api;
import moldau.wire.message.CreateAclsRequest;
import moldau.wire.message.CreateAclsResponse;
import moldau.wire.message.CreateDelegationTokenRequest;
import moldau.wire.message.CreateDelegationTokenResponse;
import moldau.wire.message.CreatePartitionsRequest;
import moldau.wire.message.CreatePartitionsResponse;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.CreateTopicsResponse;
import moldau.wire.message.DeleteAclsRequest;
import moldau.wire.message.DeleteAclsResponse;
import moldau.wire.message.DeleteGroupsRequest;
import moldau.wire.message.DeleteGroupsResponse;
import moldau.wire.message.DeleteRecordsRequest;
import moldau.wire.message.DeleteRecordsResponse;
import moldau.wire.message.DeleteShareGroupOffsetsRequest;
import moldau.wire.message.DeleteShareGroupOffsetsResponse;
import moldau.wire.message.DeleteTopicsRequest;
import moldau.wire.message.DeleteTopicsResponse;
import moldau.wire.message.DescribeDelegationTokenRequest;
import moldau.wire.message.DescribeDelegationTokenResponse;
import moldau.wire.message.DescribeUserScramCredentialsRequest;
import moldau.wire.message.DescribeUserScramCredentialsResponse;
import moldau.wire.message.ExpireDelegationTokenRequest;
import moldau.wire.message.ExpireDelegationTokenResponse;
import moldau.wire.message.IncrementalAlterConfigsRequest;
import moldau.wire.message.IncrementalAlterConfigsResponse;
import moldau.wire.message.LeaveGroupRequest;
import moldau.wire.message.LeaveGroupResponse;
import moldau.wire.message.OffsetCommitRequest;
import moldau.wire.message.OffsetCommitResponse;
import moldau.wire.message.OffsetDeleteRequest;
import moldau.wire.message.OffsetDeleteResponse;
import moldau.wire.message.RenewDelegationTokenRequest;
import moldau.wire.message.RenewDelegationTokenResponse;
import moldau.wire.message.Request;
import moldau.wire.message.Response;
import moldau.wire.message.UpdateFeaturesRequest;
import moldau.wire.message.WriteTxnMarkersRequest;
import moldau.wire.message.WriteTxnMarkersResponse;

/// Which requests are changes for the audit log, and what their entries say.
public final class Changes {
    private Changes() {}

    /// Whether a request of this API can be a change. The compiler asks for a decision when there is a new API.
    public static boolean mayBeOf(Api api) {
        return switch (api) {
            case CREATE_TOPICS, DELETE_TOPICS, CREATE_PARTITIONS, DELETE_RECORDS, ALTER_CONFIGS,
                    INCREMENTAL_ALTER_CONFIGS, CREATE_ACLS, DELETE_ACLS, ALTER_USER_SCRAM_CREDENTIALS,
                    ALTER_CLIENT_QUOTAS, CREATE_DELEGATION_TOKEN, RENEW_DELEGATION_TOKEN, EXPIRE_DELEGATION_TOKEN,
                    OFFSET_COMMIT, OFFSET_DELETE, DELETE_GROUPS, LEAVE_GROUP, ALTER_SHARE_GROUP_OFFSETS,
                    DELETE_SHARE_GROUP_OFFSETS, ALTER_PARTITION_REASSIGNMENTS, ALTER_REPLICA_LOG_DIRS, ELECT_LEADERS,
                    WRITE_TXN_MARKERS, UPDATE_FEATURES, ADD_RAFT_VOTER, REMOVE_RAFT_VOTER, BROKER_REGISTRATION,
                    CONTROLLER_REGISTRATION, UNREGISTER_BROKER, UNREGISTER_CONTROLLER -> true;

            // These can read secrets. The first also carries the report of a backup.
            case DESCRIBE_USER_SCRAM_CREDENTIALS, DESCRIBE_DELEGATION_TOKEN -> true;

            // These are routine for producers and consumers. A client's first use of a topic is recorded instead.
            case PRODUCE, FETCH, SHARE_FETCH, SHARE_ACKNOWLEDGE, INIT_PRODUCER_ID, ADD_PARTITIONS_TO_TXN,
                    ADD_OFFSETS_TO_TXN, END_TXN, TXN_OFFSET_COMMIT, JOIN_GROUP, SYNC_GROUP, HEARTBEAT,
                    CONSUMER_GROUP_HEARTBEAT, SHARE_GROUP_HEARTBEAT, STREAMS_GROUP_HEARTBEAT,
                    STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE, GET_TELEMETRY_SUBSCRIPTIONS, PUSH_TELEMETRY -> false;

            // These are routine between nodes. The request inside an Envelope is audited separately.
            case ENVELOPE, FETCH_SNAPSHOT, VOTE, BEGIN_QUORUM_EPOCH, END_QUORUM_EPOCH, UPDATE_RAFT_VOTER,
                    BROKER_HEARTBEAT, ALLOCATE_PRODUCER_IDS, ALTER_PARTITION, ASSIGN_REPLICAS_TO_DIRS,
                    INITIALIZE_SHARE_GROUP_STATE, READ_SHARE_GROUP_STATE, WRITE_SHARE_GROUP_STATE,
                    DELETE_SHARE_GROUP_STATE, READ_SHARE_GROUP_STATE_SUMMARY -> false;

            // These only read. If one of them auto-creates a topic, OwnChanges records that.
            case API_VERSIONS, SASL_HANDSHAKE, SASL_AUTHENTICATE, METADATA, FIND_COORDINATOR, LIST_OFFSETS,
                    OFFSET_FOR_LEADER_EPOCH, OFFSET_FETCH, LIST_GROUPS, LIST_TRANSACTIONS, LIST_CONFIG_RESOURCES,
                    LIST_PARTITION_REASSIGNMENTS, DESCRIBE_PRODUCERS, DESCRIBE_TRANSACTIONS, DESCRIBE_TOPIC_PARTITIONS,
                    DESCRIBE_GROUPS, CONSUMER_GROUP_DESCRIBE, STREAMS_GROUP_DESCRIBE, SHARE_GROUP_DESCRIBE,
                    DESCRIBE_SHARE_GROUP_OFFSETS, DESCRIBE_CONFIGS, DESCRIBE_CLIENT_QUOTAS, DESCRIBE_CLUSTER,
                    DESCRIBE_ACLS, DESCRIBE_LOG_DIRS, DESCRIBE_QUORUM -> false;
        };
    }

    /// Whether this request is a change that is audited. A dry run is not, nor is a group member's own commit or leave.
    public static boolean isOne(Request question) {
        return switch (question) {
            case CreateTopicsRequest it -> !it.validateOnly();
            case CreatePartitionsRequest it -> !it.validateOnly();
            case AlterConfigsRequest it -> !it.validateOnly();
            case IncrementalAlterConfigsRequest it -> !it.validateOnly();
            case AlterClientQuotasRequest it -> !it.validateOnly();
            case UpdateFeaturesRequest it -> !it.validateOnly();
            case OffsetCommitRequest it -> it.generationIdOrMemberEpoch() < 0;
            case LeaveGroupRequest it -> GroupChanges.isRemoval(it);
            case DescribeUserScramCredentialsRequest it -> it.includeKeys() || it.backup() != null;
            default -> mayBeOf(question.api());
        };
    }

    /// Returns the entries of a request that [#isOne].
    ///
    /// @param answer null if there will be none
    /// @param image from before the request, for the names of topics that it gives by id
    public static List<AuditEntry> entries(Actor actor, Request question, Response answer, ClusterImage image) {
        if (question instanceof DescribeUserScramCredentialsRequest it && it.backup() != null) {
            return List.of(BackupReports.entry(actor, it.backup(), (DescribeUserScramCredentialsResponse) answer));
        }
        boolean isRestore = question instanceof WriteTxnMarkersRequest it && !it.restores().isEmpty();
        String operation = isRestore ? TopicChanges.RESTORE : question.api().apiName();
        return changes(question, answer != null ? answer : FailedChanges.of(question, Change.UNANSWERED, null), image)
                .stream().map(each -> new AuditEntry(actor, each.activity(), operation, each.resource(),
                        answer != null ? each.outcome() : Outcome.unknown("the request was never answered")))
                .toList();
    }

    private static List<Change> changes(Request question, Response answer, ClusterImage image) {
        return switch (question) {
            case CreateTopicsRequest it -> TopicChanges.of(it, (CreateTopicsResponse) answer);
            case DeleteTopicsRequest it -> TopicChanges.of(it, (DeleteTopicsResponse) answer, image);
            case CreatePartitionsRequest it -> TopicChanges.of(it, (CreatePartitionsResponse) answer);
            case DeleteRecordsRequest it -> TopicChanges.of(it, (DeleteRecordsResponse) answer);
            case WriteTxnMarkersRequest it -> TopicChanges.of(it, (WriteTxnMarkersResponse) answer, image);
            case AlterConfigsRequest it -> ConfigChanges.of(it, (AlterConfigsResponse) answer);
            case IncrementalAlterConfigsRequest it -> ConfigChanges.of(it, (IncrementalAlterConfigsResponse) answer);
            case AlterClientQuotasRequest it -> ConfigChanges.of(it, (AlterClientQuotasResponse) answer);
            case CreateAclsRequest it -> AccessChanges.of(it, (CreateAclsResponse) answer);
            case DeleteAclsRequest it -> AccessChanges.of(it, (DeleteAclsResponse) answer);
            case AlterUserScramCredentialsRequest it ->
                    AccessChanges.of(it, (AlterUserScramCredentialsResponse) answer);
            case DescribeUserScramCredentialsRequest it ->
                    AccessChanges.of(it, (DescribeUserScramCredentialsResponse) answer);
            case CreateDelegationTokenRequest it -> AccessChanges.of(it, (CreateDelegationTokenResponse) answer);
            case DescribeDelegationTokenRequest _ -> AccessChanges.of((DescribeDelegationTokenResponse) answer);
            case RenewDelegationTokenRequest _ -> AccessChanges.of((RenewDelegationTokenResponse) answer);
            case ExpireDelegationTokenRequest _ -> AccessChanges.of((ExpireDelegationTokenResponse) answer);
            case OffsetCommitRequest it -> GroupChanges.of(it, (OffsetCommitResponse) answer, image);
            case OffsetDeleteRequest it -> GroupChanges.of(it, (OffsetDeleteResponse) answer);
            case DeleteGroupsRequest it -> GroupChanges.of(it, (DeleteGroupsResponse) answer);
            case LeaveGroupRequest it -> GroupChanges.of(it, (LeaveGroupResponse) answer);
            case AlterShareGroupOffsetsRequest it -> GroupChanges.of(it, (AlterShareGroupOffsetsResponse) answer);
            case DeleteShareGroupOffsetsRequest it -> GroupChanges.of(it, (DeleteShareGroupOffsetsResponse) answer);
            default -> ClusterChanges.of(question, answer);
        };
    }
}
