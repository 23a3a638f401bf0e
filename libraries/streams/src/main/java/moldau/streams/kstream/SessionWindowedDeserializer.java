package moldau.streams.kstream;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import moldau.client.common.errors.SerializationException;
import moldau.client.common.header.Headers;
import moldau.client.common.serialization.Deserializer;
import moldau.client.common.serialization.Serde;
import moldau.streams.kstream.internals.SessionWindow;

/// Deserializes what [SessionWindowedSerializer] writes.
public final class SessionWindowedDeserializer<T> implements Deserializer<Windowed<T>> {
    /// The setting that names the key's serde, if the constructor was not given one.
    public static final String WINDOWED_INNER_DESERIALIZER_CLASS =
            "windowed.inner.deserializer.class";

    private Deserializer<T> inner;

    /// Creates a deserializer that takes its key's serde from `configure`.
    public SessionWindowedDeserializer() {
    }

    public SessionWindowedDeserializer(Deserializer<T> inner) {
        this.inner = inner;
    }

    @Override
    @SuppressWarnings("unchecked")
    public void configure(Map<String, ?> configs, boolean isKey) {
        Serde<?> named = InnerSerde.named(WINDOWED_INNER_DESERIALIZER_CLASS, configs, isKey);
        InnerSerde.checkGivenOnce(inner, named == null ? null : named.deserializer(),
                WINDOWED_INNER_DESERIALIZER_CLASS);
        if (inner == null) {
            inner = (Deserializer<T>) named.deserializer();
        }
    }

    @Override
    public Windowed<T> deserialize(String topic, byte[] data) {
        return deserialize(topic, null, data);
    }

    @Override
    public Windowed<T> deserialize(String topic, Headers headers, byte[] data) {
        Objects.requireNonNull(inner, "This deserializer has no deserializer for the key in the"
                + " session: pass one to its constructor, or configure it");
        if (data == null || data.length == 0) {
            return null;
        }
        int keyLength = data.length - 2 * Long.BYTES;
        if (keyLength < 0) {
            throw new SerializationException("A key with a session has at least 16 bytes, but this"
                    + " one has " + data.length);
        }
        byte[] keyBytes = Arrays.copyOf(data, keyLength);
        T key = headers == null
                ? inner.deserialize(topic, keyBytes) : inner.deserialize(topic, headers, keyBytes);
        ByteBuffer buffer = ByteBuffer.wrap(data);
        long end = buffer.getLong(keyLength);
        long start = buffer.getLong(keyLength + Long.BYTES);
        return new Windowed<>(key, new SessionWindow(start, end));
    }

    /// Returns the deserializer of the inner key, or null if none has been given or configured.
    Deserializer<T> innerDeserializer() {
        return inner;
    }

    @Override
    public void close() {
        if (inner != null) {
            inner.close();
        }
    }
}
