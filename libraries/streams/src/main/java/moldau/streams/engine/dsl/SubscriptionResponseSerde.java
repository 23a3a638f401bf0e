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
final class SubscriptionResponseSerde<V> implements Serde<Subscription.Response<V>>, TakesDefaults {
    private Serde<V> serde;

    /// @param serde the serde of the foreign table's values; null for the application's default
    SubscriptionResponseSerde(Serde<V> serde) {
        this.serde = serde;
    }

    @Override
    @SuppressWarnings("unchecked")
    public void defaults(Supplier<Serde<?>> defaultKeySerde, Supplier<Serde<?>> defaultValueSerde) {
        serde = serde == null ? (Serde<V>) defaultValueSerde.get() : serde;
    }

    @Override
    public Serializer<Subscription.Response<V>> serializer() {
        return new WrappingSerdes.Writer<>(this, (topic, headers, data) -> {
            byte[] value = data.value() == null
                    ? new byte[0] : WrappingSerdes.bytes(serde, topic, headers, data.value());
            byte[] hash = data.hash() == null ? new byte[0] : data.hash();
            return ByteBuffer.allocate(1 + hash.length + value.length)
                    .put((byte) (data.hash() == null ? SubscriptionSerde.NO_HASH : 0))
                    .put(hash).put(value).array();
        });
    }

    @Override
    public Deserializer<Subscription.Response<V>> deserializer() {
        return new WrappingSerdes.Reader<>(this, (topic, headers, data) -> {
            int valueAt =
                    1 + ((data[0] & SubscriptionSerde.NO_HASH) == 0 ? SubscriptionSerde.HASH_SIZE : 0);
            V value = valueAt == data.length ? null : WrappingSerdes.object(
                    serde, topic, headers, Arrays.copyOfRange(data, valueAt, data.length));
            return new Subscription.Response<>(
                    valueAt == 1 ? null : Arrays.copyOfRange(data, 1, valueAt), value, null);
        });
    }
}
