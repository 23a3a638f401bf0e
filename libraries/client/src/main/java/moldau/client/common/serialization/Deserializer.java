package moldau.client.common.serialization;

import java.io.Closeable;
import java.nio.ByteBuffer;
import java.util.Map;
import moldau.client.common.header.Headers;

/// Turns bytes back into objects.
public interface Deserializer<T> extends Closeable {
    /// Receives the client's settings, if the client has created this deserializer from its class name.
    default void configure(Map<String, ?> configs, boolean isKey) {
    }

    /// Deserializes the bytes. Null usually stays null.
    T deserialize(String topic, byte[] data);

    default T deserialize(String topic, Headers headers, byte[] data) {
        return deserialize(topic, data);
    }

    /// Deserializes from a buffer. Override it if you need no array.
    default T deserialize(String topic, Headers headers, ByteBuffer data) {
        return deserialize(topic, headers, Remaining.of(data));
    }

    @Override
    default void close() {
    }
}
