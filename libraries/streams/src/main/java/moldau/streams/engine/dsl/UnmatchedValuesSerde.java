package moldau.streams.engine.dsl;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import moldau.client.common.header.Headers;
import moldau.client.common.serialization.Deserializer;
import moldau.client.common.serialization.Serde;
import moldau.client.common.serialization.Serializer;
import moldau.streams.engine.store.TakesDefaults;

/// The values of one key and time: `i8 1, i32 count`, then for each `i32 length, i8 side (1 left, 0
/// right), value`.
final class UnmatchedValuesSerde<V1, V2>
        implements Serde<List<Unmatched.Value<?>>>, TakesDefaults {
    /// The format flag for a list whose elements each have a length prefix.
    private static final byte VARIABLE_SIZE = 1;

    private Serde<V1> leftSerde;
    private Serde<V2> rightSerde;

    /// @param leftSerde null for the application's default
    /// @param rightSerde null for the application's default
    UnmatchedValuesSerde(Serde<V1> leftSerde, Serde<V2> rightSerde) {
        this.leftSerde = leftSerde;
        this.rightSerde = rightSerde;
    }

    @Override
    @SuppressWarnings("unchecked")
    public void defaults(Supplier<Serde<?>> defaultKeySerde, Supplier<Serde<?>> defaultValueSerde) {
        leftSerde = leftSerde == null ? (Serde<V1>) defaultValueSerde.get() : leftSerde;
        rightSerde = rightSerde == null ? (Serde<V2>) defaultValueSerde.get() : rightSerde;
    }

    @Override
    public Serializer<List<Unmatched.Value<?>>> serializer() {
        return new WrappingSerdes.Writer<>(this, (topic, headers, data) -> {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            bytes.writeBytes(ByteBuffer.allocate(1 + Integer.BYTES)
                    .put(VARIABLE_SIZE).putInt(data.size()).array());
            for (Unmatched.Value<?> each : data) {
                byte[] value = bytes(topic, headers, each);
                bytes.writeBytes(ByteBuffer.allocate(Integer.BYTES + 1).putInt(value.length + 1)
                        .put((byte) (each.isLeft() ? 1 : 0)).array());
                bytes.writeBytes(value);
            }
            return bytes.toByteArray();
        });
    }

    @SuppressWarnings("unchecked")
    private byte[] bytes(String topic, Headers headers, Unmatched.Value<?> value) {
        return value.isLeft() ? WrappingSerdes.bytes(leftSerde, topic, headers, (V1) value.value())
                : WrappingSerdes.bytes(rightSerde, topic, headers, (V2) value.value());
    }

    @Override
    public Deserializer<List<Unmatched.Value<?>>> deserializer() {
        return new WrappingSerdes.Reader<>(this, (topic, headers, data) -> {
            ByteBuffer buffer = ByteBuffer.wrap(data);
            buffer.get();
            int count = buffer.getInt();
            List<Unmatched.Value<?>> values = new ArrayList<>(count);
            for (int i = 0; i < count; i++) {
                byte[] value = new byte[buffer.getInt() - 1];
                boolean isLeft = buffer.get() == 1;
                buffer.get(value);
                values.add(new Unmatched.Value<>(isLeft, isLeft
                        ? WrappingSerdes.object(leftSerde, topic, headers, value)
                        : WrappingSerdes.object(rightSerde, topic, headers, value)));
            }
            return values;
        });
    }
}
