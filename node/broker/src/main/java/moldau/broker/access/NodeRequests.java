package moldau.broker.access;

import java.util.function.Predicate;
import moldau.broker.connection.Request;
import moldau.wire.acl.AclOperation;
import moldau.wire.message.Api;
import moldau.wire.message.DescribeClusterRequest;
import moldau.wire.message.ListOffsetsRequest;

/// Recognizes the connections of other nodes by the requests that only nodes make. A follower's fetch tells that
/// itself, with [Request#byFollower(boolean)].
public final class NodeRequests {
    private NodeRequests() {}

    /// Returns the test for authorized requests of this API, or null if none of them shows a node.
    public static Predicate<Request> test(Api api) {
        return switch (api) {
            case WRITE_TXN_MARKERS, INITIALIZE_SHARE_GROUP_STATE, READ_SHARE_GROUP_STATE, WRITE_SHARE_GROUP_STATE,
                    DELETE_SHARE_GROUP_STATE, READ_SHARE_GROUP_STATE_SUMMARY -> _ -> true;
            case ADD_PARTITIONS_TO_TXN -> it -> it.version() >= TransactionScreens.ADD_BY_BROKERS;
            case LIST_OFFSETS -> it -> !ListOffsetsRequest.read(it.reader(), it.version()).topicIds().isEmpty();
            case DESCRIBE_CLUSTER -> it ->
                    ObserverScreens.isOfNode(DescribeClusterRequest.read(it.reader(), it.version()));
            default -> Rights.of(api).equals(new Rights.Right.OfCluster(AclOperation.CLUSTER_ACTION))
                    ? _ -> true : null;
        };
    }
}
