package moldau.client.admin;

import java.util.Map;
import moldau.client.common.KafkaFuture;

/// What became of the topics that a share group was to forget.
public class DeleteShareGroupOffsetsResult {
    private final Map<String, KafkaFuture<Void>> futures;

    DeleteShareGroupOffsetsResult(Map<String, KafkaFuture<Void>> futures) {
        this.futures = futures;
    }

    /// @throws IllegalArgumentException if the topic was not asked for
    public KafkaFuture<Void> topicResult(String topic) {
        return Answers.asked(futures, topic);
    }

    public KafkaFuture<Void> all() {
        return Answers.all(futures);
    }
}
