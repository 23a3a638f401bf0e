package moldau.client.common.serialization;

import java.io.Closeable;
import java.util.Map;
import moldau.client.common.header.Headers;

/// Turns objects into bytes. One instance may be called by many threads.
public interface Serializer<T> extends Closeable {
    /// Tells the settings of the client that made this serializer by its class name.
    default void configure(Map<String, ?> configs, boolean isKey) {
    }

    /// The object's bytes; null usually stays null.
    byte[] serialize(String topic, T data);

    /// As above, for serializers that also read or write headers.
    default byte[] serialize(String topic, Headers headers, T data) {
        return serialize(topic, data);
    }

    @Override
    default void close() {
    }
}
