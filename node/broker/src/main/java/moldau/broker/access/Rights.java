package moldau.broker.access;

import moldau.wire.acl.AclOperation;
import moldau.wire.message.AddOffsetsToTxnRequest;
import moldau.wire.message.AddPartitionsToTxnRequest;
import moldau.wire.message.AlterConfigsRequest;
import moldau.wire.message.AlterShareGroupOffsetsRequest;
import moldau.wire.message.Api;
import moldau.wire.message.ConsumerGroupDescribeRequest;
import moldau.wire.message.ConsumerGroupHeartbeatRequest;
import moldau.wire.message.CreateDelegationTokenRequest;
import moldau.wire.message.CreatePartitionsRequest;
import moldau.wire.message.CreateTopicsRequest;
import moldau.wire.message.DeleteGroupsRequest;
import moldau.wire.message.DeleteRecordsRequest;
import moldau.wire.message.DeleteShareGroupOffsetsRequest;
import moldau.wire.message.DeleteTopicsRequest;
import moldau.wire.message.DescribeClusterRequest;
import moldau.wire.message.DescribeConfigsRequest;
import moldau.wire.message.DescribeDelegationTokenRequest;
import moldau.wire.message.DescribeGroupsRequest;
import moldau.wire.message.DescribeProducersRequest;
import moldau.wire.message.DescribeShareGroupOffsetsRequest;
import moldau.wire.message.DescribeTopicPartitionsRequest;
import moldau.wire.message.DescribeTransactionsRequest;
import moldau.wire.message.DescribeUserScramCredentialsRequest;
import moldau.wire.message.EndTxnRequest;
import moldau.wire.message.FetchRequest;
import moldau.wire.message.FindCoordinatorRequest;
import moldau.wire.message.HeartbeatRequest;
import moldau.wire.message.IncrementalAlterConfigsRequest;
import moldau.wire.message.InitProducerIdRequest;
import moldau.wire.message.JoinGroupRequest;
import moldau.wire.message.LeaveGroupRequest;
import moldau.wire.message.ListGroupsRequest;
import moldau.wire.message.ListOffsetsRequest;
import moldau.wire.message.ListTransactionsRequest;
import moldau.wire.message.MetadataRequest;
import moldau.wire.message.OffsetCommitRequest;
import moldau.wire.message.OffsetDeleteRequest;
import moldau.wire.message.OffsetFetchRequest;
import moldau.wire.message.OffsetForLeaderEpochRequest;
import moldau.wire.message.ProduceRequest;
import moldau.wire.message.Request;
import moldau.wire.message.ShareAcknowledgeRequest;
import moldau.wire.message.ShareFetchRequest;
import moldau.wire.message.ShareGroupDescribeRequest;
import moldau.wire.message.ShareGroupHeartbeatRequest;
import moldau.wire.message.StreamsGroupDescribeRequest;
import moldau.wire.message.StreamsGroupHeartbeatRequest;
import moldau.wire.message.StreamsGroupTopologyDescriptionUpdateRequest;
import moldau.wire.message.SyncGroupRequest;
import moldau.wire.message.TxnOffsetCommitRequest;
import moldau.wire.message.WriteTxnMarkersRequest;

/// The permissions that each API requires, as in Kafka (KIP-11 and later). The switch is exhaustive, so a new API does
/// not compile until it is listed here.
public final class Rights {
    private Rights() {}

    /// The permission that an API requires.
    public sealed interface Right {
        /// No permission is required, for example to negotiate versions and to authenticate.
        enum None implements Right {
            NONE
        }

        /// The whole request requires one permission on the cluster.
        record OfCluster(AclOperation operation) implements Right {}

        /// Each resource in the request requires a permission. `screen` removes the unauthorized ones.
        record OfNamed(Screen screen) implements Right {}
    }

    /// Authorizes one request.
    @FunctionalInterface
    public interface Screen {
        Screened screen(Access access, Request question);
    }

    private interface Typed<Q extends Request> {
        Screened screen(Access access, Q question);
    }

    private static <Q extends Request> Right named(Class<Q> type, Typed<Q> screen) {
        return new Right.OfNamed((access, question) -> screen.screen(access, type.cast(question)));
    }

    private static Right cluster(AclOperation operation) {
        return new Right.OfCluster(operation);
    }

    /// Returns the permission that `api` requires.
    public static Right of(Api api) {
        return switch (api) {
            case API_VERSIONS, SASL_HANDSHAKE, SASL_AUTHENTICATE, GET_TELEMETRY_SUBSCRIPTIONS, PUSH_TELEMETRY ->
                    Right.None.NONE;

            // Records.
            case PRODUCE -> named(ProduceRequest.class, DataScreens::produce);
            case FETCH -> named(FetchRequest.class, DataScreens::fetch);
            case LIST_OFFSETS -> named(ListOffsetsRequest.class, DataScreens::listOffsets);
            case OFFSET_FOR_LEADER_EPOCH -> named(OffsetForLeaderEpochRequest.class, DataScreens::leaderEpoch);
            case DELETE_RECORDS -> named(DeleteRecordsRequest.class, DataScreens::deleteRecords);
            case DESCRIBE_PRODUCERS -> named(DescribeProducersRequest.class, DataScreens::describeProducers);

            // Transactions.
            case INIT_PRODUCER_ID -> named(InitProducerIdRequest.class, TransactionScreens::initProducerId);
            case ADD_PARTITIONS_TO_TXN -> named(AddPartitionsToTxnRequest.class, TransactionScreens::addPartitions);
            case ADD_OFFSETS_TO_TXN -> named(AddOffsetsToTxnRequest.class, TransactionScreens::addOffsets);
            case END_TXN -> named(EndTxnRequest.class, TransactionScreens::end);
            case TXN_OFFSET_COMMIT -> named(TxnOffsetCommitRequest.class, TransactionScreens::commitOffsets);
            case WRITE_TXN_MARKERS -> named(WriteTxnMarkersRequest.class, TransactionScreens::writeMarkers);
            case DESCRIBE_TRANSACTIONS -> named(DescribeTransactionsRequest.class, TransactionScreens::describe);
            case LIST_TRANSACTIONS -> named(ListTransactionsRequest.class, TransactionScreens::list);

            // Topics.
            case METADATA -> named(MetadataRequest.class, TopicScreens::metadata);
            case DESCRIBE_TOPIC_PARTITIONS ->
                    named(DescribeTopicPartitionsRequest.class, TopicScreens::describePartitions);
            case CREATE_TOPICS -> named(CreateTopicsRequest.class, TopicScreens::create);
            case DELETE_TOPICS -> named(DeleteTopicsRequest.class, TopicScreens::delete);
            case CREATE_PARTITIONS -> named(CreatePartitionsRequest.class, TopicScreens::createPartitions);

            // Groups.
            case FIND_COORDINATOR -> named(FindCoordinatorRequest.class, GroupScreens::findCoordinator);
            case JOIN_GROUP -> named(JoinGroupRequest.class, GroupScreens::join);
            case SYNC_GROUP -> named(SyncGroupRequest.class, GroupScreens::sync);
            case HEARTBEAT -> named(HeartbeatRequest.class, GroupScreens::heartbeat);
            case LEAVE_GROUP -> named(LeaveGroupRequest.class, GroupScreens::leave);
            case OFFSET_COMMIT -> named(OffsetCommitRequest.class, GroupScreens::commit);
            case OFFSET_FETCH -> named(OffsetFetchRequest.class, GroupScreens::fetchOffsets);
            case OFFSET_DELETE -> named(OffsetDeleteRequest.class, GroupScreens::deleteOffsets);
            case DESCRIBE_GROUPS -> named(DescribeGroupsRequest.class, GroupScreens::describe);
            case LIST_GROUPS -> named(ListGroupsRequest.class, GroupScreens::list);
            case DELETE_GROUPS -> named(DeleteGroupsRequest.class, GroupScreens::delete);
            case CONSUMER_GROUP_HEARTBEAT ->
                    named(ConsumerGroupHeartbeatRequest.class, GroupScreens::consumerHeartbeat);
            case CONSUMER_GROUP_DESCRIBE -> named(ConsumerGroupDescribeRequest.class, GroupScreens::describeConsumers);

            // Streams groups.
            case STREAMS_GROUP_HEARTBEAT -> named(StreamsGroupHeartbeatRequest.class, StreamsScreens::heartbeat);
            case STREAMS_GROUP_DESCRIBE -> named(StreamsGroupDescribeRequest.class, StreamsScreens::describe);
            case STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE ->
                    named(StreamsGroupTopologyDescriptionUpdateRequest.class, StreamsScreens::describeTopology);

            // Share groups.
            case SHARE_GROUP_HEARTBEAT -> named(ShareGroupHeartbeatRequest.class, ShareScreens::heartbeat);
            case SHARE_GROUP_DESCRIBE -> named(ShareGroupDescribeRequest.class, ShareScreens::describe);
            case SHARE_FETCH -> named(ShareFetchRequest.class, ShareScreens::fetch);
            case SHARE_ACKNOWLEDGE -> named(ShareAcknowledgeRequest.class, ShareScreens::acknowledge);
            case DESCRIBE_SHARE_GROUP_OFFSETS ->
                    named(DescribeShareGroupOffsetsRequest.class, ShareScreens::describeOffsets);
            case ALTER_SHARE_GROUP_OFFSETS -> named(AlterShareGroupOffsetsRequest.class, ShareScreens::alterOffsets);
            case DELETE_SHARE_GROUP_OFFSETS -> named(DeleteShareGroupOffsetsRequest.class, ShareScreens::deleteOffsets);
            case INITIALIZE_SHARE_GROUP_STATE, READ_SHARE_GROUP_STATE, WRITE_SHARE_GROUP_STATE,
                    DELETE_SHARE_GROUP_STATE, READ_SHARE_GROUP_STATE_SUMMARY -> named(Request.class,
                            ShareScreens::state);

            // Settings.
            case DESCRIBE_CONFIGS -> named(DescribeConfigsRequest.class, ConfigScreens::describe);
            case ALTER_CONFIGS -> named(AlterConfigsRequest.class, ConfigScreens::alter);
            case INCREMENTAL_ALTER_CONFIGS ->
                    named(IncrementalAlterConfigsRequest.class, ConfigScreens::alterIncrementally);
            case LIST_CONFIG_RESOURCES, DESCRIBE_CLIENT_QUOTAS -> cluster(AclOperation.DESCRIBE_CONFIGS);
            case ALTER_CLIENT_QUOTAS -> cluster(AclOperation.ALTER_CONFIGS);

            // The cluster.
            case DESCRIBE_CLUSTER -> named(DescribeClusterRequest.class, TopicScreens::describeCluster);
            case DESCRIBE_ACLS, DESCRIBE_LOG_DIRS, DESCRIBE_QUORUM, LIST_PARTITION_REASSIGNMENTS ->
                    cluster(AclOperation.DESCRIBE);
            case DESCRIBE_USER_SCRAM_CREDENTIALS -> named(DescribeUserScramCredentialsRequest.class, Rights::scrams);
            case CREATE_ACLS, DELETE_ACLS, ALTER_REPLICA_LOG_DIRS, ALTER_PARTITION_REASSIGNMENTS,
                    ALTER_USER_SCRAM_CREDENTIALS, ELECT_LEADERS, UPDATE_FEATURES, UNREGISTER_BROKER,
                    UNREGISTER_CONTROLLER, ADD_RAFT_VOTER, REMOVE_RAFT_VOTER -> cluster(AclOperation.ALTER);

            // Delegation tokens. A token itself names its owner and renewers, so renewing and expiring need no ACL.
            case CREATE_DELEGATION_TOKEN -> named(CreateDelegationTokenRequest.class, TokenScreens::create);
            case DESCRIBE_DELEGATION_TOKEN -> named(DescribeDelegationTokenRequest.class, TokenScreens::describe);
            case RENEW_DELEGATION_TOKEN, EXPIRE_DELEGATION_TOKEN -> Right.None.NONE;

            // Requests between nodes.
            case FETCH_SNAPSHOT, VOTE, BEGIN_QUORUM_EPOCH, END_QUORUM_EPOCH, UPDATE_RAFT_VOTER, ENVELOPE,
                    BROKER_REGISTRATION, BROKER_HEARTBEAT, CONTROLLER_REGISTRATION, ALLOCATE_PRODUCER_IDS,
                    ALTER_PARTITION, ASSIGN_REPLICAS_TO_DIRS -> cluster(AclOperation.CLUSTER_ACTION);
        };
    }

    /// Reading SCRAM keys needs `Alter` or `ClusterAction`, which already allow setting any password or reading the
    /// keys in the metadata log. Reporting a finished backup needs all cluster permissions that a backup needs.
    private static Screened scrams(Access access, DescribeUserScramCredentialsRequest question) {
        boolean isReport = question.backup() != null;
        boolean may = access.may(AclOperation.DESCRIBE) && (!isReport || access.may(AclOperation.DESCRIBE_CONFIGS))
                && (!question.includeKeys() && !isReport
                        || access.sees(AclOperation.CLUSTER_ACTION) || access.may(AclOperation.ALTER));
        return may ? Screened.all(question) : Screened.refused(Refusals.whole(question, access.version()));
    }

    /// Authorizes a request, and returns the part that may be handled.
    public static Screened screen(Right right, Access access, Request question) {
        return switch (right) {
            case Right.None _ -> Screened.all(question);
            case Right.OfCluster it -> access.may(it.operation())
                    ? Screened.all(question) : Screened.refused(Refusals.whole(question, access.version()));
            case Right.OfNamed it -> it.screen().screen(access, question);
        };
    }
}
