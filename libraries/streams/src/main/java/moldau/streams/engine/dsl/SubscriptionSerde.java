package moldau.streams.engine.dsl;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Supplier;
import moldau.client.common.errors.SerializationException;
import moldau.client.common.serialization.Deserializer;
import moldau.client.common.serialization.Serde;
import moldau.client.common.serialization.Serializer;
import moldau.streams.engine.store.TakesDefaults;

/// Serializes a foreign-key subscription: `i8 version` (1; +0x80 without a hash), `i8 kind`, a 16-byte hash, the
/// primary key, `i32 partition`. Version 0, which has no partition, is read but never written.
final class SubscriptionSerde<K> implements Serde<Subscription<K>>, TakesDefaults {
    static final int HASH_SIZE = 16;
    static final int NO_HASH = 0x80;
    private static final int VERSION = 1;

    private final String referenceTopic;
    private Serde<K> keySerde;
    private String keyTopic;

    /// @param keySerde of the left table; null for the application's default
    /// @param referenceTopic without the application's id
    SubscriptionSerde(Serde<K> keySerde, String referenceTopic) {
        this.keySerde = keySerde;
        this.referenceTopic = referenceTopic;
    }

    @Override
    public void application(String applicationId) {
        keyTopic = SubscriptionTopics.of(applicationId, referenceTopic).primaryKeys();
    }

    @Override
    @SuppressWarnings("unchecked")
    public void defaults(Supplier<Serde<?>> defaultKeySerde, Supplier<Serde<?>> defaultValueSerde) {
        keySerde = keySerde == null ? (Serde<K>) defaultKeySerde.get() : keySerde;
    }

    @Override
    public Serializer<Subscription<K>> serializer() {
        return new WrappingSerdes.Writer<>(this, (topic, headers, data) -> {
            byte[] key = WrappingSerdes.bytes(keySerde, keyTopic, headers, data.primaryKey());
            int hashSize = data.hash() == null ? 0 : HASH_SIZE;
            ByteBuffer bytes =
                    ByteBuffer.allocate(2 + hashSize + key.length + Integer.BYTES);
            bytes.put((byte) (data.hash() == null ? VERSION | NO_HASH : VERSION));
            bytes.put((byte) data.kind().ordinal());
            if (data.hash() != null) {
                bytes.put(data.hash());
            }
            return bytes.put(key).putInt(data.partition()).array();
        });
    }

    @Override
    public Deserializer<Subscription<K>> deserializer() {
        return new WrappingSerdes.Reader<>(this, (topic, headers, data) -> {
            int version = data[0] & 0x7f;
            if (version > VERSION) {
                throw new SerializationException("A reference in " + topic + " has version "
                        + version + "; this library reads up to " + VERSION);
            }
            int keyAt = 2 + ((data[0] & NO_HASH) == 0 ? HASH_SIZE : 0);
            int end = data.length - (version == 0 ? 0 : Integer.BYTES);
            K key = WrappingSerdes.object(
                    keySerde, keyTopic, headers, Arrays.copyOfRange(data, keyAt, end));
            return new Subscription<>(keyAt == 2 ? null : Arrays.copyOfRange(data, 2, keyAt),
                    Subscription.Kind.values()[data[1]], key,
                    version == 0 ? null : (Integer) ByteBuffer.wrap(data).getInt(end));
        });
    }
}
