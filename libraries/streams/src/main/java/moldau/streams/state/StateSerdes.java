package moldau.streams.state;

import java.util.Objects;
import moldau.client.common.header.Headers;
import moldau.client.common.header.internals.RecordHeaders;
import moldau.client.common.serialization.Deserializer;
import moldau.client.common.serialization.Serde;
import moldau.client.common.serialization.Serdes;
import moldau.client.common.serialization.Serializer;
import moldau.streams.errors.StreamsException;

/// The serdes of a store, with the topic name that is passed to them.
public final class StateSerdes<K, V> {
    public static final int TIMESTAMP_SIZE = 8;
    public static final int BOOLEAN_SIZE = 1;

    private final String topic;
    private final Serde<K> keySerde;
    private final Serde<V> valueSerde;

    public StateSerdes(String topic, Serde<K> keySerde, Serde<V> valueSerde) {
        this.topic = Objects.requireNonNull(topic, "topic is null");
        this.keySerde = Objects.requireNonNull(keySerde, "key serde is null");
        this.valueSerde = Objects.requireNonNull(valueSerde, "value serde is null");
    }

    /// Creates the serdes for types that have one in [Serdes].
    public static <K, V> StateSerdes<K, V> withBuiltinTypes(
            String topic, Class<K> keyClass, Class<V> valueClass) {
        Objects.requireNonNull(keyClass, "keyClass is null");
        Objects.requireNonNull(valueClass, "valueClass is null");
        return new StateSerdes<>(topic, Serdes.serdeFrom(keyClass), Serdes.serdeFrom(valueClass));
    }

    public Serde<K> keySerde() {
        return keySerde;
    }

    public Serde<V> valueSerde() {
        return valueSerde;
    }

    public Deserializer<K> keyDeserializer() {
        return keySerde.deserializer();
    }

    public Serializer<K> keySerializer() {
        return keySerde.serializer();
    }

    public Deserializer<V> valueDeserializer() {
        return valueSerde.deserializer();
    }

    public Serializer<V> valueSerializer() {
        return valueSerde.serializer();
    }

    public String topic() {
        return topic;
    }

    public K keyFrom(byte[] rawKey) {
        return keyFrom(rawKey, new RecordHeaders());
    }

    public K keyFrom(byte[] rawKey, Headers headers) {
        return keySerde.deserializer().deserialize(topic, headers, rawKey);
    }

    public V valueFrom(byte[] rawValue) {
        return valueFrom(rawValue, new RecordHeaders());
    }

    public V valueFrom(byte[] rawValue, Headers headers) {
        return valueSerde.deserializer().deserialize(topic, headers, rawValue);
    }

    public byte[] rawKey(K key) {
        return rawKey(key, new RecordHeaders());
    }

    public byte[] rawKey(K key, Headers headers) {
        return raw(keySerde.serializer(), "key", key, headers);
    }

    public byte[] rawValue(V value) {
        return rawValue(value, new RecordHeaders());
    }

    public byte[] rawValue(V value, Headers headers) {
        return raw(valueSerde.serializer(), "value", value, headers);
    }

    private <T> byte[] raw(Serializer<T> serializer, String part, T data, Headers headers) {
        try {
            return serializer.serialize(topic, headers, data);
        } catch (ClassCastException wrongType) {
            throw new StreamsException(serializer.getClass().getName() + " cannot write a " + part + " of type "
                    + (data == null ? "null" : data.getClass().getName()) + " for " + topic
                    + ". Give the store serdes that fit, or change the default ones.", wrongType);
        }
    }
}
