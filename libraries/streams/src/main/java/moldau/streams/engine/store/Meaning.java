package moldau.streams.engine.store;

import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.function.Function;
import moldau.client.common.serialization.DoubleSerializer;
import moldau.client.common.serialization.FloatSerializer;
import moldau.client.common.serialization.IntegerSerializer;
import moldau.client.common.serialization.LongSerializer;
import moldau.client.common.serialization.ShortSerializer;
import moldau.client.common.serialization.UUIDSerializer;
import moldau.client.common.utils.Bytes;
import moldau.streams.StreamsConfig;
import moldau.streams.processor.StateStore;
import moldau.streams.state.StoreBuilder;

/// What the keys and values of a store mean to those who only have text, or the store's changelog.
///
/// @param <K> keys, without their windows
/// @param <V> values, without their timestamps
public final class Meaning<K, V> {
    private final Keys<K> keys;
    private final ElementFormat<?, V> format;
    private final Function<Bytes, Object> readKey;

    /// @param readKey of the changelog: with its window where there is one
    Meaning(Keys<K> keys, ElementFormat<?, V> format, Function<Bytes, Object> readKey) {
        this.keys = keys;
        this.format = format;
        this.readKey = readKey;
    }

    /// @param store that is open
    /// @return null if the library did not make it
    public static Meaning<?, ?> of(StateStore store) {
        return store instanceof TypedLifecycle.Store typed ? typed.lifecycle().meaning() : null;
    }

    /// For an instance that may have no partition of the store.
    ///
    /// @return null if the library did not make it
    public static Meaning<?, ?> of(StoreBuilder<?> store, StreamsConfig config, String changelog) {
        if (!(store.build() instanceof TypedLifecycle.Store typed)) return null;
        return typed.lifecycle().meaning(new Defaults(
                () -> config.getClass(StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG) == null
                        ? null : config.defaultKeySerde(),
                () -> config.getClass(StreamsConfig.DEFAULT_VALUE_SERDE_CLASS_CONFIG) == null
                        ? null : config.defaultValueSerde(),
                config.getString(StreamsConfig.APPLICATION_ID_CONFIG)), changelog);
    }

    /// The key that stands for a text: a number for stores of numbers, and for all others what the text
    /// is to their deserializer.
    ///
    /// @throws RuntimeException if it is none
    @SuppressWarnings("unchecked")
    public K key(String text) {
        Object key = switch (keys.serializer()) {
            case LongSerializer _ -> Long.valueOf(text);
            case IntegerSerializer _ -> Integer.valueOf(text);
            case ShortSerializer _ -> Short.valueOf(text);
            case DoubleSerializer _ -> Double.valueOf(text);
            case FloatSerializer _ -> Float.valueOf(text);
            case UUIDSerializer _ -> UUID.fromString(text);
            default -> keys.read(Bytes.wrap(text.getBytes(StandardCharsets.UTF_8)));
        };
        return (K) key;
    }

    /// A key as topics have it.
    @SuppressWarnings("unchecked")
    public byte[] keyBytes(Object key) {
        return keys.bytes((K) key);
    }

    /// A value as topics have it.
    @SuppressWarnings("unchecked")
    public byte[] valueBytes(Object value) {
        return format.bytes((V) value);
    }

    /// The key of a record of the changelog; [Windowed][moldau.streams.kstream.Windowed] if the store has
    /// windows.
    public Object loggedKey(byte[] key) {
        return readKey.apply(Bytes.wrap(key));
    }

    /// @param value null if the key was deleted
    public V loggedValue(byte[] value) {
        return value == null ? null : format.logged(value);
    }
}
