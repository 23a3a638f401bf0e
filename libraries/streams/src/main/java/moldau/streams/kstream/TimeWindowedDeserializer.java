package moldau.streams.kstream;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import moldau.client.common.errors.SerializationException;
import moldau.client.common.header.Headers;
import moldau.client.common.serialization.Deserializer;
import moldau.client.common.serialization.Serde;
import moldau.streams.StreamsConfig;
import moldau.streams.kstream.internals.TimeWindow;

/// Deserializes what [TimeWindowedSerializer] writes. It needs the window size, because a window's end is not stored.
public final class TimeWindowedDeserializer<T> implements Deserializer<Windowed<T>> {
    /// The setting for the window size, if the constructor was not given one.
    public static final String WINDOW_SIZE_MS_CONFIG = StreamsConfig.WINDOW_SIZE_MS_CONFIG;
    /// The setting that names the key's serde, if the constructor was not given one.
    public static final String WINDOWED_INNER_DESERIALIZER_CLASS =
            "windowed.inner.deserializer.class";

    private Deserializer<T> inner;
    private Long windowSize;
    private boolean isChangelogTopic;

    /// Creates a deserializer that takes its key's serde and the window size from `configure`.
    public TimeWindowedDeserializer() {
    }

    public TimeWindowedDeserializer(Deserializer<T> inner, Long windowSize) {
        this.inner = inner;
        this.windowSize = windowSize;
    }

    public Long getWindowSize() {
        return windowSize;
    }

    @Override
    @SuppressWarnings("unchecked")
    public void configure(Map<String, ?> configs, boolean isKey) {
        windowSize = InnerSerde.windowSizeMs(windowSize, configs.get(WINDOW_SIZE_MS_CONFIG));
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
                + " window: pass one to its constructor, or configure it");
        if (data == null || data.length == 0) {
            return null;
        }
        Objects.requireNonNull(windowSize, "This deserializer does not know the size of the"
                + " windows: pass it to its constructor, or set " + WINDOW_SIZE_MS_CONFIG);
        // Changelogs of window stores have an i32 after the start.
        int keyLength = data.length - Long.BYTES - (isChangelogTopic ? Integer.BYTES : 0);
        if (keyLength < 0) {
            throw new SerializationException("A windowed key has at least "
                    + (data.length - keyLength) + " bytes, but this one has " + data.length);
        }
        byte[] keyBytes = Arrays.copyOf(data, keyLength);
        T key = headers == null
                ? inner.deserialize(topic, keyBytes) : inner.deserialize(topic, headers, keyBytes);
        long start = ByteBuffer.wrap(data).getLong(keyLength);
        return new Windowed<>(key, TimeWindow.ofSize(start, windowSize));
    }

    /// Sets whether the keys come from a window store's changelog instead of an output topic.
    public void setIsChangelogTopic(boolean isChangelogTopic) {
        this.isChangelogTopic = isChangelogTopic;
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
