package moldau.streams.engine.dsl;

import java.util.function.Supplier;
import moldau.client.common.header.Headers;
import moldau.client.common.serialization.Deserializer;
import moldau.client.common.serialization.Serde;
import moldau.client.common.serialization.Serializer;
import moldau.streams.engine.store.TakesDefaults;

/// Serializers and deserializers for the internal serdes that wrap the application's serdes. Sources and sinks hold
/// only a deserializer or serializer, so these pass the application's default serdes on to the wrapping serde.
final class WrappingSerdes {
    private WrappingSerdes() {
    }

    /// Serializes an object.
    interface Writing<T> {
        /// @param headers null if there are none
        byte[] bytes(String topic, Headers headers, T data);
    }

    /// Deserializes an object.
    interface Reading<T> {
        /// @param headers null if there are none
        T object(String topic, Headers headers, byte[] data);
    }

    /// @param serde the wrapping serde, which receives the application's default serdes
    record Writer<T>(TakesDefaults serde, Writing<T> writing)
            implements Serializer<T>, TakesDefaults {
        @Override
        public byte[] serialize(String topic, T data) {
            return serialize(topic, null, data);
        }

        @Override
        public byte[] serialize(String topic, Headers headers, T data) {
            return data == null ? null : writing.bytes(topic, headers, data);
        }

        @Override
        public void defaults(Supplier<Serde<?>> keySerde, Supplier<Serde<?>> valueSerde) {
            serde.defaults(keySerde, valueSerde);
        }

        @Override
        public void application(String applicationId) {
            serde.application(applicationId);
        }
    }

    /// @param serde the wrapping serde, which receives the application's default serdes
    record Reader<T>(TakesDefaults serde, Reading<T> reading)
            implements Deserializer<T>, TakesDefaults {
        @Override
        public T deserialize(String topic, byte[] data) {
            return deserialize(topic, null, data);
        }

        @Override
        public T deserialize(String topic, Headers headers, byte[] data) {
            return data == null ? null : reading.object(topic, headers, data);
        }

        @Override
        public void defaults(Supplier<Serde<?>> keySerde, Supplier<Serde<?>> valueSerde) {
            serde.defaults(keySerde, valueSerde);
        }

        @Override
        public void application(String applicationId) {
            serde.application(applicationId);
        }
    }

    static <T> byte[] bytes(Serde<T> serde, String topic, Headers headers, T data) {
        Serializer<T> serializer = serde.serializer();
        return headers == null
                ? serializer.serialize(topic, data) : serializer.serialize(topic, headers, data);
    }

    static <T> T object(Serde<T> serde, String topic, Headers headers, byte[] data) {
        Deserializer<T> deserializer = serde.deserializer();
        return headers == null ? deserializer.deserialize(topic, data)
                : deserializer.deserialize(topic, headers, data);
    }
}
