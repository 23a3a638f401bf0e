package moldau.streams.engine.dsl;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Supplier;
import moldau.client.common.serialization.Deserializer;
import moldau.client.common.serialization.Serde;
import moldau.client.common.serialization.Serializer;
import moldau.streams.engine.store.TakesDefaults;

/// Serializes the subscription response of a foreign-key join: `i8 version` (0; +0x80 without a hash), a 16-byte hash,
/// then the foreign value if there is one. The partition only routes the response and is not written.
final class AnswerSerde<V> implements Serde<Reference.Answer<V>>, TakesDefaults {
    private Serde<V> serde;

    /// @param serde of the foreign table's values; null for the application's default
    AnswerSerde(Serde<V> serde) {
        this.serde = serde;
    }

    @Override
    @SuppressWarnings("unchecked")
    public void defaults(Supplier<Serde<?>> defaultKeySerde, Supplier<Serde<?>> defaultValueSerde) {
        serde = serde == null ? (Serde<V>) defaultValueSerde.get() : serde;
    }

    @Override
    public Serializer<Reference.Answer<V>> serializer() {
        return new Wrapped.Writer<>(this, (topic, headers, data) -> {
            byte[] value = data.value() == null
                    ? new byte[0] : Wrapped.bytes(serde, topic, headers, data.value());
            byte[] hash = data.hash() == null ? new byte[0] : data.hash();
            return ByteBuffer.allocate(1 + hash.length + value.length)
                    .put((byte) (data.hash() == null ? ReferenceSerde.NO_HASH : 0))
                    .put(hash).put(value).array();
        });
    }

    @Override
    public Deserializer<Reference.Answer<V>> deserializer() {
        return new Wrapped.Reader<>(this, (topic, headers, data) -> {
            int valueAt =
                    1 + ((data[0] & ReferenceSerde.NO_HASH) == 0 ? ReferenceSerde.HASH_SIZE : 0);
            V value = valueAt == data.length ? null : Wrapped.object(
                    serde, topic, headers, Arrays.copyOfRange(data, valueAt, data.length));
            return new Reference.Answer<>(
                    valueAt == 1 ? null : Arrays.copyOfRange(data, 1, valueAt), value, null);
        });
    }
}
