package moldau.streams.engine.dsl;

import moldau.client.common.serialization.Deserializer;
import moldau.client.common.serialization.Serde;
import moldau.client.common.serialization.Serializer;

/// The halves of a serde that may be missing: null stands for the application's default.
final class Halves {
    private Halves() {
    }

    static <T> Serializer<T> serializer(Serde<T> serde) {
        return serde == null ? null : serde.serializer();
    }

    static <T> Deserializer<T> deserializer(Serde<T> serde) {
        return serde == null ? null : serde.deserializer();
    }
}
