package moldau.client.admin;

import java.util.Map;
import moldau.client.common.KafkaFuture;

/// The result of [Admin#deleteStreamsGroups].
public class DeleteStreamsGroupsResult {
    private final Map<String, KafkaFuture<Void>> futures;

    DeleteStreamsGroupsResult(Map<String, KafkaFuture<Void>> futures) {
        this.futures = futures;
    }

    public Map<String, KafkaFuture<Void>> deletedGroups() {
        return futures;
    }

    public KafkaFuture<Void> all() {
        return Answers.all(futures);
    }
}
