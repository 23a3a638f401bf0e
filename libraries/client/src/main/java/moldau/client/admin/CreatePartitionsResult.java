package moldau.client.admin;

import java.util.Map;
import moldau.client.common.KafkaFuture;

/// What became of the topics that were to get more partitions.
public class CreatePartitionsResult {
    private final Map<String, KafkaFuture<Void>> futures;

    CreatePartitionsResult(Map<String, KafkaFuture<Void>> futures) {
        this.futures = futures;
    }

    public Map<String, KafkaFuture<Void>> values() {
        return futures;
    }

    public KafkaFuture<Void> all() {
        return Answers.all(futures);
    }
}
