package moldau.client.admin;

import java.util.Map;
import moldau.client.common.KafkaFuture;
import moldau.client.common.Uuid;

/// The result of [Admin#deleteTopics].
public class DeleteTopicsResult {
    private final Map<Uuid, KafkaFuture<Void>> byId;
    private final Map<String, KafkaFuture<Void>> byName;

    /// Creates a result either by id or by name. The other map must be null.
    protected DeleteTopicsResult(Map<Uuid, KafkaFuture<Void>> byId, Map<String, KafkaFuture<Void>> byName) {
        if ((byId == null) == (byName == null)) {
            throw new IllegalArgumentException("Topics must be given either by id or by name.");
        }
        this.byId = byId;
        this.byName = byName;
    }

    static DeleteTopicsResult ofTopicIds(Map<Uuid, KafkaFuture<Void>> byId) {
        return new DeleteTopicsResult(byId, null);
    }

    static DeleteTopicsResult ofTopicNames(Map<String, KafkaFuture<Void>> byName) {
        return new DeleteTopicsResult(null, byName);
    }

    public Map<Uuid, KafkaFuture<Void>> topicIdValues() {
        return byId;
    }

    public Map<String, KafkaFuture<Void>> topicNameValues() {
        return byName;
    }

    public KafkaFuture<Void> all() {
        return Answers.all(byId == null ? byName : byId);
    }
}
