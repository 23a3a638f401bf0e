package moldau.streams.kstream;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Objects;
import moldau.client.common.header.Headers;
import moldau.client.common.serialization.Serde;
import moldau.client.common.serialization.Serializer;
import moldau.streams.kstream.internals.WindowedSerializer;

/// Serializes a windowed key as the key's bytes, followed by the window's start as a 64-bit number.
public final class TimeWindowedSerializer<T> implements WindowedSerializer<T> {
    /// The setting that names the key's serde, if the constructor was not given one.
    public static final String WINDOWED_INNER_SERIALIZER_CLASS =
            "windowed.inner.serializer.class";

    private Serializer<T> inner;

    /// Creates a serializer that takes its key's serde from `configure`.
    public TimeWindowedSerializer() {
    }

    public TimeWindowedSerializer(Serializer<T> inner) {
        this.inner = inner;
    }

    @Override
    @SuppressWarnings("unchecked")
    public void configure(Map<String, ?> configs, boolean isKey) {
        Serde<?> named = InnerSerde.named(WINDOWED_INNER_SERIALIZER_CLASS, configs, isKey);
        InnerSerde.checkGivenOnce(inner, named == null ? null : named.serializer(),
                WINDOWED_INNER_SERIALIZER_CLASS);
        if (inner == null) {
            inner = (Serializer<T>) named.serializer();
        }
    }

    @Override
    public byte[] serialize(String topic, Windowed<T> data) {
        return serialize(topic, null, data);
    }

    @Override
    public byte[] serialize(String topic, Headers headers, Windowed<T> data) {
        if (data == null) {
            return null;
        }
        byte[] key = serializeBaseKey(topic, headers, data);
        return ByteBuffer.allocate(key.length + Long.BYTES)
                .put(key).putLong(data.window().start()).array();
    }

    @Override
    public byte[] serializeBaseKey(String topic, Windowed<T> data) {
        return serializeBaseKey(topic, null, data);
    }

    @Override
    public byte[] serializeBaseKey(String topic, Headers headers, Windowed<T> data) {
        Objects.requireNonNull(inner, "This serializer has no serializer for the key in the window:"
                + " pass one to its constructor, or configure it");
        return headers == null
                ? inner.serialize(topic, data.key()) : inner.serialize(topic, headers, data.key());
    }

    /// Returns the serializer of the inner key, or null if none has been given or configured.
    Serializer<T> innerSerializer() {
        return inner;
    }

    @Override
    public void close() {
        if (inner != null) {
            inner.close();
        }
    }
}
