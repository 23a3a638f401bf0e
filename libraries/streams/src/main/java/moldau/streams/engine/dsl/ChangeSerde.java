package moldau.streams.engine.dsl;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Supplier;
import moldau.client.common.errors.SerializationException;
import moldau.client.common.header.Headers;
import moldau.client.common.serialization.Deserializer;
import moldau.client.common.serialization.Serde;
import moldau.client.common.serialization.Serializer;
import moldau.streams.engine.store.TakesDefaults;
import moldau.wire.Varint;

/// Serializes an update of a grouped table for its repartition topic. The last byte identifies the layout:
///
/// | last byte | before it |
/// |---|---|
/// | 0 | old value |
/// | 1 | new value |
/// | 2 | varint length of the new value, new value, old value |
/// | 3, 4, 5 | as 0, 1, 2, then a byte that says whether the update is the latest |
final class ChangeSerde<V> implements Serde<Change<V>>, TakesDefaults {
    private Serde<V> serde;

    /// @param serde null for the application's default
    ChangeSerde(Serde<V> serde) {
        this.serde = serde;
    }

    @Override
    @SuppressWarnings("unchecked")
    public void defaults(Supplier<Serde<?>> keySerde, Supplier<Serde<?>> valueSerde) {
        serde = serde == null ? (Serde<V>) valueSerde.get() : serde;
    }

    @Override
    public Serializer<Change<V>> serializer() {
        return new WrappingSerdes.Writer<>(this, this::bytes);
    }

    @Override
    public Deserializer<Change<V>> deserializer() {
        return new WrappingSerdes.Reader<>(this, this::change);
    }

    private byte[] bytes(String topic, Headers headers, Change<V> change) {
        byte[] newValue = bytes(topic, headers, change.newValue());
        byte[] oldValue = bytes(topic, headers, change.oldValue());
        if (newValue == null && oldValue == null) {
            throw new SerializationException("An update of a grouped table has neither an old nor a new value: the"
                    + " value serializer must not return null for a non-null value");
        }
        if (newValue == null) {
            return ByteBuffer.allocate(oldValue.length + 1).put(oldValue).put((byte) 0).array();
        }
        if (oldValue == null) {
            return ByteBuffer.allocate(newValue.length + 1).put(newValue).put((byte) 1).array();
        }
        int length = Varint.zigzag(newValue.length);
        ByteBuffer both = ByteBuffer.allocate(
                Varint.size(length) + newValue.length + oldValue.length + 1);
        while (length > 0x7f) {
            both.put((byte) (length & 0x7f | 0x80));
            length >>>= 7;
        }
        return both.put((byte) length).put(newValue).put(oldValue).put((byte) 2).array();
    }

    private byte[] bytes(String topic, Headers headers, V value) {
        return value == null ? null : WrappingSerdes.bytes(serde, topic, headers, value);
    }

    private Change<V> change(String topic, Headers headers, byte[] data) {
        int kind = data[data.length - 1];
        boolean saysLatest = kind >= 3;
        int end = data.length - (saysLatest ? 2 : 1);
        boolean isLatest = !saysLatest || data[end] == 1;
        return switch (saysLatest ? kind - 3 : kind) {
            case 0 -> new Change<>(null, value(topic, headers, data, 0, end), isLatest);
            case 1 -> new Change<>(value(topic, headers, data, 0, end), null, isLatest);
            case 2 -> {
                ByteBuffer buffer = ByteBuffer.wrap(data);
                int newLength = varint(buffer);
                int at = buffer.position();
                yield new Change<>(value(topic, headers, data, at, at + newLength),
                        value(topic, headers, data, at + newLength, end), isLatest);
            }
            default -> throw new SerializationException("A record of " + topic + " ends with byte "
                    + kind + ", but updates of grouped tables end with 0 to 5");
        };
    }

    private V value(String topic, Headers headers, byte[] data, int from, int to) {
        return WrappingSerdes.object(serde, topic, headers, Arrays.copyOfRange(data, from, to));
    }

    private static int varint(ByteBuffer buffer) {
        int value = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = buffer.get();
            value |= (next & 0x7f) << shift;
            if (next >= 0) {
                return Varint.unzigzag(value);
            }
        }
    }
}
