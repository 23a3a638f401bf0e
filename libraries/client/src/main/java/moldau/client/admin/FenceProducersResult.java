package moldau.client.admin;

import java.util.LinkedHashMap;
import java.util.Map;
import moldau.client.common.KafkaFuture;

/// The result of [Admin#fenceProducers].
public class FenceProducersResult {
    private final Map<String, KafkaFuture<Next>> futures;

    FenceProducersResult(Map<String, KafkaFuture<Next>> futures) {
        this.futures = futures;
    }

    /// The producer id and epoch that a transactional id has after its producer was fenced.
    record Next(long producerId, short epoch) {}

    /// Returns the result of each transactional id.
    public Map<String, KafkaFuture<Void>> fencedProducers() {
        var done = new LinkedHashMap<String, KafkaFuture<Void>>();
        futures.forEach((id, future) -> done.put(id, future.thenApply(_ -> null)));
        return done;
    }

    public KafkaFuture<Long> producerId(String transactionalId) {
        return Answers.asked(futures, transactionalId).thenApply(Next::producerId);
    }

    public KafkaFuture<Short> epochId(String transactionalId) {
        return Answers.asked(futures, transactionalId).thenApply(Next::epoch);
    }

    public KafkaFuture<Void> all() {
        return Answers.all(futures);
    }
}
