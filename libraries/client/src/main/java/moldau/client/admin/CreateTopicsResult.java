package moldau.client.admin;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import moldau.client.common.KafkaFuture;
import moldau.client.common.Uuid;
import moldau.client.common.errors.ApiException;

/// The result of [Admin#createTopics].
public class CreateTopicsResult {
    private final Map<String, KafkaFuture<TopicMetadataAndConfig>> futures;

    protected CreateTopicsResult(Map<String, KafkaFuture<TopicMetadataAndConfig>> futures) {
        this.futures = futures;
    }

    /// The id, size and settings of a new topic. If the broker did not return them, each method throws the reason.
    public static final class TopicMetadataAndConfig {
        private final Made made;
        private final ApiException metadataError;

        private record Made(Uuid topicId, int numPartitions, int replicationFactor, Config config) {}

        public TopicMetadataAndConfig(Uuid topicId, int numPartitions, int replicationFactor, Config config) {
            made = new Made(topicId, numPartitions, replicationFactor, config);
            metadataError = null;
        }

        public TopicMetadataAndConfig(ApiException exception) {
            made = null;
            metadataError = exception;
        }

        private Made made() {
            if (metadataError != null) throw metadataError;
            return made;
        }

        public Uuid topicId() {
            return made().topicId;
        }

        public int numPartitions() {
            return made().numPartitions;
        }

        public int replicationFactor() {
            return made().replicationFactor;
        }

        public Config config() {
            return made().config;
        }

        @Override
        public final boolean equals(Object other) {
            return other instanceof TopicMetadataAndConfig that && Objects.equals(made, that.made)
                    && metadataError == that.metadataError;
        }

        @Override
        public final int hashCode() {
            return Objects.hash(made, metadataError);
        }

        @Override
        public final String toString() {
            return String.valueOf(metadataError == null ? made : metadataError);
        }
    }

    public Map<String, KafkaFuture<Void>> values() {
        var all = new LinkedHashMap<String, KafkaFuture<Void>>();
        futures.forEach((topic, future) -> all.put(topic, future.thenApply(_ -> null)));
        return all;
    }

    public KafkaFuture<Void> all() {
        return Answers.all(futures);
    }

    public KafkaFuture<Config> config(String topic) {
        return futures.get(topic).thenApply(TopicMetadataAndConfig::config);
    }

    public KafkaFuture<Uuid> topicId(String topic) {
        return futures.get(topic).thenApply(TopicMetadataAndConfig::topicId);
    }

    public KafkaFuture<Integer> numPartitions(String topic) {
        return futures.get(topic).thenApply(TopicMetadataAndConfig::numPartitions);
    }

    public KafkaFuture<Integer> replicationFactor(String topic) {
        return futures.get(topic).thenApply(TopicMetadataAndConfig::replicationFactor);
    }
}
