package moldau.client.admin;

import java.util.Map;
import java.util.Optional;
import moldau.client.TopicPartition;
import moldau.client.common.KafkaFuture;

/// The result of [Admin#electLeaders].
public final class ElectLeadersResult {
    private final KafkaFuture<Map<TopicPartition, Optional<Throwable>>> future;

    ElectLeadersResult(KafkaFuture<Map<TopicPartition, Optional<Throwable>>> future) {
        this.future = future;
    }

    /// Returns the error of each partition, which is empty if a leader was elected.
    public KafkaFuture<Map<TopicPartition, Optional<Throwable>>> partitions() {
        return future;
    }

    public KafkaFuture<Void> all() {
        return future.thenApply(all -> {
            for (Optional<Throwable> each : all.values()) {
                if (each.isPresent()) throw (RuntimeException) each.get();
            }
            return null;
        });
    }
}
