package moldau.client.admin;

import java.util.Map;
import moldau.client.common.KafkaFuture;

/// The result of [Admin#deleteShareGroupOffsets].
public class DeleteShareGroupOffsetsResult {
    private final Map<String, KafkaFuture<Void>> futures;

    DeleteShareGroupOffsetsResult(Map<String, KafkaFuture<Void>> futures) {
        this.futures = futures;
    }

    /// Returns the result of one topic.
    ///
    /// @throws IllegalArgumentException if the topic was not in the request
    public KafkaFuture<Void> topicResult(String topic) {
        return Answers.asked(futures, topic);
    }

    public KafkaFuture<Void> all() {
        return Answers.all(futures);
    }
}
