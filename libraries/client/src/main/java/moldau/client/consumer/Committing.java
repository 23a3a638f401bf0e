package moldau.client.consumer;

import java.time.Duration;
import java.util.Map;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.Unreachable;
import moldau.client.common.KafkaException;
import moldau.client.common.errors.RetriableException;
import moldau.client.common.errors.Translation;
import moldau.client.config.PluginCalls;
import moldau.client.engine.consumer.ConsumerMetrics;
import moldau.wire.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Commits the offsets of one consumer, and converts failures to the exceptions of Kafka's API.
final class Committing {
    private static final Logger LOG = LoggerFactory.getLogger(Committing.class);

    private final moldau.client.Consumer engine;
    private final ConsumerMetrics metrics;

    Committing(moldau.client.Consumer engine, ConsumerMetrics metrics) {
        this.engine = engine;
        this.metrics = metrics;
    }

    /// Commits and waits.
    void now(Map<TopicPartition, OffsetAndMetadata> offsets, Duration timeout) {
        long begunNanos = System.nanoTime();
        try {
            engine.commitOffsets(offsets, BlockingCalls.limited(timeout));
        } catch (Refused refused) {
            throw refusal(refused);
        } finally {
            metrics.committedSync(System.nanoTime() - begunNanos);
        }
    }

    /// Commits asynchronously.
    ///
    /// @param callback may be null
    void later(Map<TopicPartition, OffsetAndMetadata> offsets, OffsetCommitCallback callback) {
        engine.commitOffsetsAsync(offsets, thrown -> {
            Exception why = thrown == null ? null : why(thrown);
            if (callback != null) PluginCalls.run(callback, () -> callback.onComplete(offsets, why));
            else if (thrown != null) LOG.warn("{} were not committed: {}", offsets, thrown.getMessage());
        });
    }

    private static KafkaException refusal(Refused refused) {
        return switch (refused.code()) {
            case Errors.ILLEGAL_GENERATION, Errors.UNKNOWN_MEMBER_ID, Errors.STALE_MEMBER_EPOCH,
                    Errors.FENCED_MEMBER_EPOCH -> {
                var failed = new CommitFailedException();
                failed.initCause(refused);
                yield failed;
            }
            default -> Translation.of(refused);
        };
    }

    private static Exception why(RuntimeException thrown) {
        KafkaException why = thrown instanceof Refused refused ? refusal(refused) : Translation.of(thrown);
        boolean passes = why instanceof RetriableException || thrown instanceof Unreachable;
        return passes ? new RetriableCommitFailedException(why) : why;
    }
}
