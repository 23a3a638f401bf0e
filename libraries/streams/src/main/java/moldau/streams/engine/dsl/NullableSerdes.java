package moldau.streams.engine.dsl;

import moldau.client.common.serialization.Deserializer;
import moldau.client.common.serialization.Serde;
import moldau.client.common.serialization.Serializer;

/// Gets the serializer or deserializer of a serde that may be null. Null means the application's default.
final class NullableSerdes {
    private NullableSerdes() {
    }

    static <T> Serializer<T> serializer(Serde<T> serde) {
        return serde == null ? null : serde.serializer();
    }

    static <T> Deserializer<T> deserializer(Serde<T> serde) {
        return serde == null ? null : serde.deserializer();
    }
}
