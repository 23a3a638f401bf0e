package moldau.swap;

import java.util.Map;
import java.util.Objects;

/// Refuses the sinks that resume a transaction after a restart by setting private fields of Apache's producer. They
/// would otherwise write records first, and fail at a checkpoint with an error that does not say why.
public final class ResumingSinks {
    private static final Map<String, String> BY_CLASS_PREFIX = Map.of(
            "org.apache.flink.connector.kafka.sink.", "Flink's",
            "org.apache.flink.streaming.connectors.kafka.", "Flink's",
            "com.hazelcast.jet.kafka.impl.WriteKafkaP", "Hazelcast's");

    private ResumingSinks() {}

    /// The build puts a call of this method at the start of the producer's `initTransactions`.
    ///
    /// @throws UnsupportedOperationException if such a sink is among the callers
    public static void refuse() {
        StackWalker.getInstance().walk(frames -> frames.map(frame -> ownerOf(frame.getClassName()))
                .filter(Objects::nonNull).findFirst()).ifPresent(owner -> {
                    throw new UnsupportedOperationException(owner + " exactly-once Kafka sink does not work with"
                            + " Moldau's replacement for kafka-clients, because it sets private fields of Apache's"
                            + " producer. Use at-least-once delivery, or Apache's kafka-clients jar, which works with"
                            + " Moldau's brokers.");
                });
    }

    private static String ownerOf(String className) {
        return BY_CLASS_PREFIX.entrySet().stream().filter(each -> className.startsWith(each.getKey()))
                .map(Map.Entry::getValue).findFirst().orElse(null);
    }
}
