package moldau.client.admin;

import java.util.Map;
import moldau.client.common.KafkaFuture;

/// What became of the streams groups that were to be deleted.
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
