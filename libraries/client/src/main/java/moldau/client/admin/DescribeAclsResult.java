package moldau.client.admin;

import java.util.Collection;
import moldau.client.common.KafkaFuture;
import moldau.client.common.acl.AclBinding;

/// The result of [Admin#describeAcls].
public class DescribeAclsResult {
    private final KafkaFuture<Collection<AclBinding>> future;

    DescribeAclsResult(KafkaFuture<Collection<AclBinding>> future) {
        this.future = future;
    }

    public KafkaFuture<Collection<AclBinding>> values() {
        return future;
    }
}
