package moldau.streams.engine.dsl;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Supplier;
import moldau.client.common.serialization.Deserializer;
import moldau.client.common.serialization.Serde;
import moldau.client.common.serialization.Serializer;
import moldau.streams.engine.store.TakesDefaults;

/// Serializes the key of an unmatched join record as `i64 time, i8 side (1 left, 0 right), key`, which sorts by time.
final class UnmatchedKeySerde<K> implements Serde<Unmatched.Key<K>>, TakesDefaults {
    private static final int KEY_AT = Long.BYTES + 1;

    private Serde<K> keySerde;

    /// @param keySerde null for the application's default
    UnmatchedKeySerde(Serde<K> keySerde) {
        this.keySerde = keySerde;
    }

    @Override
    @SuppressWarnings("unchecked")
    public void defaults(Supplier<Serde<?>> defaultKeySerde, Supplier<Serde<?>> defaultValueSerde) {
        keySerde = keySerde == null ? (Serde<K>) defaultKeySerde.get() : keySerde;
    }

    @Override
    public Serializer<Unmatched.Key<K>> serializer() {
        return new WrappingSerdes.Writer<>(this, (topic, headers, data) -> {
            byte[] key = WrappingSerdes.bytes(keySerde, topic, headers, data.key());
            return ByteBuffer.allocate(KEY_AT + key.length).putLong(data.timestamp())
                    .put((byte) (data.isLeft() ? 1 : 0)).put(key).array();
        });
    }

    @Override
    public Deserializer<Unmatched.Key<K>> deserializer() {
        return new WrappingSerdes.Reader<>(this, (topic, headers, data) -> {
            ByteBuffer buffer = ByteBuffer.wrap(data);
            return new Unmatched.Key<>(buffer.getLong(), buffer.get() == 1,
                    WrappingSerdes.object(keySerde, topic, headers,
                            Arrays.copyOfRange(data, KEY_AT, data.length)));
        });
    }
}
