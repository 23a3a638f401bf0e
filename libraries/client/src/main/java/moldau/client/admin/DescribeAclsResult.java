package moldau.client.admin;

import java.util.Collection;
import moldau.client.common.KafkaFuture;
import moldau.client.common.acl.AclBinding;

/// Rules that were asked for.
public class DescribeAclsResult {
    private final KafkaFuture<Collection<AclBinding>> future;

    DescribeAclsResult(KafkaFuture<Collection<AclBinding>> future) {
        this.future = future;
    }

    public KafkaFuture<Collection<AclBinding>> values() {
        return future;
    }
}
