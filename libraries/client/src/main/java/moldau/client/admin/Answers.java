package moldau.client.admin;

import java.util.LinkedHashMap;
import java.util.Map;
import moldau.client.common.KafkaFuture;

/// Combines and looks up the per-key futures of an admin result.
final class Answers {
    private Answers() {}

    static KafkaFuture<Void> all(Map<?, ? extends KafkaFuture<?>> futures) {
        return KafkaFuture.allOf(futures.values().toArray(KafkaFuture[]::new));
    }

    static <K, V> KafkaFuture<Map<K, V>> together(Map<K, KafkaFuture<V>> futures) {
        return all(futures).thenApply(_ -> {
            var found = new LinkedHashMap<K, V>();
            futures.forEach((key, future) -> found.put(key, future.toCompletionStage().toCompletableFuture().join()));
            return found;
        });
    }

    /// Returns the future of one key.
    ///
    /// @throws IllegalArgumentException if the key was not in the request
    static <K, V> KafkaFuture<V> asked(Map<K, KafkaFuture<V>> futures, K key) {
        KafkaFuture<V> future = futures.get(key);
        if (future == null) throw new IllegalArgumentException(key + " was not asked for");
        return future;
    }

    /// Flattens a future of per-key futures into one future of all their values.
    static <K, V> KafkaFuture<Map<K, V>> joined(KafkaFuture<Map<K, KafkaFuture<V>>> futures) {
        return KafkaFuture.of(futures.toCompletionStage().thenCompose(all -> together(all).toCompletionStage()));
    }
}
