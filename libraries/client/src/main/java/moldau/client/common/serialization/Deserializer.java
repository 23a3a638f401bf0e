package moldau.client.common.serialization;

import java.io.Closeable;
import java.nio.ByteBuffer;
import java.util.Map;
import moldau.client.common.header.Headers;

/// Turns bytes back into objects.
public interface Deserializer<T> extends Closeable {
    /// Tells the settings of the client that made this deserializer by its class name.
    default void configure(Map<String, ?> configs, boolean isKey) {
    }

    /// The object that these bytes stand for; null usually stays null.
    T deserialize(String topic, byte[] data);

    default T deserialize(String topic, Headers headers, byte[] data) {
        return deserialize(topic, data);
    }

    /// For those who have a buffer. Deserializers that need no array of their own override it.
    default T deserialize(String topic, Headers headers, ByteBuffer data) {
        return deserialize(topic, headers, Remaining.of(data));
    }

    @Override
    default void close() {
    }
}
