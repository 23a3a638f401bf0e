package moldau.client.common.serialization;

import java.io.Closeable;
import java.util.Map;

/// A serializer together with the matching deserializer.
public interface Serde<T> extends Closeable {
    default void configure(Map<String, ?> configs, boolean isKey) {
    }

    @Override
    default void close() {
    }

    Serializer<T> serializer();

    Deserializer<T> deserializer();
}
