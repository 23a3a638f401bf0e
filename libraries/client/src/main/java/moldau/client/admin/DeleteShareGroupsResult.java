package moldau.client.admin;

import java.util.Map;
import moldau.client.common.KafkaFuture;

/// The result of [Admin#deleteShareGroups].
public class DeleteShareGroupsResult {
    private final Map<String, KafkaFuture<Void>> futures;

    DeleteShareGroupsResult(Map<String, KafkaFuture<Void>> futures) {
        this.futures = futures;
    }

    public Map<String, KafkaFuture<Void>> deletedGroups() {
        return futures;
    }

    public KafkaFuture<Void> all() {
        return Answers.all(futures);
    }
}
