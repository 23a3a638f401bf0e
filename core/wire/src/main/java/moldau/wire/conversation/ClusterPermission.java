package moldau.wire.conversation;

import java.util.Optional;
import moldau.wire.Errors;
import moldau.wire.acl.AclOperation;
import moldau.wire.acl.ResourceType;
import moldau.wire.message.DescribeAclsRequest;
import moldau.wire.message.DescribeAclsResponse;

/// Reads from a cluster's responses whether the user has a permission on the cluster itself.
public final class ClusterPermission {
    private static final byte ANY = 1;
    /// Apache Kafka before 2.3 does not report permissions. This request takes Describe, and shows if ACLs are off.
    public static final DescribeAclsRequest PROBE =
            new DescribeAclsRequest(ResourceType.CLUSTER.code(), null, ANY, null, null, ANY, ANY);

    private ClusterPermission() {}

    /// @return empty if the cluster does not say, so that the [#PROBE] has to
    public static Optional<Boolean> byOperations(int operations, AclOperation wanted) {
        return operations == Integer.MIN_VALUE ? Optional.empty() : Optional.of((operations & 1 << wanted.code()) != 0);
    }

    /// Whether the response proves the permission.
    public static boolean byProbe(DescribeAclsResponse response, AclOperation wanted) {
        return response.errorCode() == Errors.SECURITY_DISABLED
                || response.errorCode() == Errors.NONE && wanted == AclOperation.DESCRIBE;
    }
}
