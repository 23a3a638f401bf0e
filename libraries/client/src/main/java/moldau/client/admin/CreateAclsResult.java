package moldau.client.admin;

import java.util.Map;
import moldau.client.common.KafkaFuture;
import moldau.client.common.acl.AclBinding;

/// The result of [Admin#createAcls].
public class CreateAclsResult {
    private final Map<AclBinding, KafkaFuture<Void>> futures;

    CreateAclsResult(Map<AclBinding, KafkaFuture<Void>> futures) {
        this.futures = futures;
    }

    public Map<AclBinding, KafkaFuture<Void>> values() {
        return futures;
    }

    public KafkaFuture<Void> all() {
        return Answers.all(futures);
    }
}
