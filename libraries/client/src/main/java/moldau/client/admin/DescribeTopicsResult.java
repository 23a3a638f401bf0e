package moldau.client.admin;

import java.util.Map;
import moldau.client.common.KafkaFuture;
import moldau.client.common.Uuid;

/// The result of [Admin#describeTopics].
public class DescribeTopicsResult {
    private final Map<Uuid, KafkaFuture<TopicDescription>> byId;
    private final Map<String, KafkaFuture<TopicDescription>> byName;

    /// Creates a result either by id or by name. The other map must be null.
    protected DescribeTopicsResult(
            Map<Uuid, KafkaFuture<TopicDescription>> byId, Map<String, KafkaFuture<TopicDescription>> byName) {
        if ((byId == null) == (byName == null)) {
            throw new IllegalArgumentException("Topics must be given either by id or by name.");
        }
        this.byId = byId;
        this.byName = byName;
    }

    static DescribeTopicsResult ofTopicIds(Map<Uuid, KafkaFuture<TopicDescription>> byId) {
        return new DescribeTopicsResult(byId, null);
    }

    static DescribeTopicsResult ofTopicNames(Map<String, KafkaFuture<TopicDescription>> byName) {
        return new DescribeTopicsResult(null, byName);
    }

    public Map<Uuid, KafkaFuture<TopicDescription>> topicIdValues() {
        return byId;
    }

    public Map<String, KafkaFuture<TopicDescription>> topicNameValues() {
        return byName;
    }

    public KafkaFuture<Map<String, TopicDescription>> allTopicNames() {
        return byName == null ? null : Answers.together(byName);
    }

    public KafkaFuture<Map<Uuid, TopicDescription>> allTopicIds() {
        return byId == null ? null : Answers.together(byId);
    }
}
