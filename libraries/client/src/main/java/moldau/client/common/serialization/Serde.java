package moldau.client.common.serialization;

import java.io.Closeable;
import java.util.Map;

/// A serializer and the deserializer that understands it.
public interface Serde<T> extends Closeable {
    default void configure(Map<String, ?> configs, boolean isKey) {
    }

    @Override
    default void close() {
    }

    Serializer<T> serializer();

    Deserializer<T> deserializer();
}
