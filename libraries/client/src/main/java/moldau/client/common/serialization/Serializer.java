package moldau.client.common.serialization;

import java.io.Closeable;
import java.util.Map;
import moldau.client.common.header.Headers;

/// Turns objects into bytes. One instance may be called by many threads.
public interface Serializer<T> extends Closeable {
    /// Receives the client's settings, if the client has created this serializer from its class name.
    default void configure(Map<String, ?> configs, boolean isKey) {
    }

    /// Serializes the object. Null usually stays null.
    byte[] serialize(String topic, T data);

    /// Serializes the object, with access to the record's headers.
    default byte[] serialize(String topic, Headers headers, T data) {
        return serialize(topic, data);
    }

    @Override
    default void close() {
    }
}
