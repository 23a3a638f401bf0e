package moldau.swap;

import java.util.List;

/// Recognizes the sinks that store a transaction's producer id and epoch, and commit it with another producer after a
/// restart. They were written for transactions that share one epoch: Hazelcast reads the epoch only once, and Flink
/// commits some transactions twice. With an epoch for each transaction (KIP-890), Hazelcast would lose records.
public final class ResumingSinks {
    private static final List<String> SUPPORTED =
            List.of("org.apache.flink.connector.kafka.sink.", "com.hazelcast.jet.kafka.impl.WriteKafkaP");
    private static final String REMOVED_FROM_FLINK = "org.apache.flink.streaming.connectors.kafka.";

    private ResumingSinks() {}

    /// Whether the producer is a subclass that such a sink has made, or such a sink is among the callers.
    ///
    /// @throws UnsupportedOperationException for Flink's old sink, before it has written anything
    public static boolean use(Class<?> producerType) {
        if (SUPPORTED.stream().anyMatch(producerType.getName()::startsWith)) return true;
        List<String> callers = StackWalker.getInstance()
                .walk(frames -> frames.map(StackWalker.StackFrame::getClassName).toList());
        if (callers.stream().anyMatch(caller -> SUPPORTED.stream().anyMatch(caller::startsWith))) return true;
        if (callers.stream().noneMatch(caller -> caller.startsWith(REMOVED_FROM_FLINK))) return false;
        throw new UnsupportedOperationException("Flink's old FlinkKafkaProducer does not work with exactly-once on"
                + " Moldau's replacement for kafka-clients. Use Flink's KafkaSink, or Apache's kafka-clients jar,"
                + " which works with Moldau's brokers.");
    }
}
