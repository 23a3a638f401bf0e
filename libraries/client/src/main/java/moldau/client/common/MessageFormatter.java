package moldau.client.common;

import java.io.Closeable;
import java.io.PrintStream;
import java.util.Map;
import moldau.client.consumer.ConsumerRecord;

/// Prints records for a console consumer.
public interface MessageFormatter extends Configurable, Closeable {
    @Override
    default void configure(Map<String, ?> configs) {
    }

    void writeTo(ConsumerRecord<byte[], byte[]> consumerRecord, PrintStream output);

    @Override
    default void close() {
    }
}
