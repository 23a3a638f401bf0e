package moldau.client.admin;

import java.util.Map;
import moldau.client.common.KafkaFuture;
import moldau.client.common.acl.AclBinding;

/// What became of the rules that were to be made.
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
