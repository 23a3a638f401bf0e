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

/// Converts a store's keys and values from and to text and changelog bytes, for queries over HTTP.
///
/// @param <K> keys, without their windows
/// @param <V> values, without their timestamps
public final class StoreCodec<K, V> {
    private final Keys<K> keys;
    private final ElementFormat<?, V> format;
    private final Function<Bytes, Object> readKey;

    /// @param readKey deserializes a changelog key, including its window if it has one
    StoreCodec(Keys<K> keys, ElementFormat<?, V> format, Function<Bytes, Object> readKey) {
        this.keys = keys;
        this.format = format;
        this.readKey = readKey;
    }

    /// Returns the codec of an open store, or null for a custom store.
    public static StoreCodec<?, ?> of(StateStore store) {
        return store instanceof TypedLifecycle.Store typed ? typed.lifecycle().meaning() : null;
    }

    /// Returns a store's codec without opening it, for an instance that may have none of its partitions.
    ///
    /// @return null for a custom store
    public static StoreCodec<?, ?> of(StoreBuilder<?> store, StreamsConfig config, String changelog) {
        if (!(store.build() instanceof TypedLifecycle.Store typed)) return null;
        return typed.lifecycle().meaning(new DefaultSerdes(
                () -> config.getClass(StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG) == null
                        ? null : config.defaultKeySerde(),
                () -> config.getClass(StreamsConfig.DEFAULT_VALUE_SERDE_CLASS_CONFIG) == null
                        ? null : config.defaultValueSerde(),
                config.getString(StreamsConfig.APPLICATION_ID_CONFIG)), changelog);
    }

    /// Parses a key from text. Numbers and UUIDs are parsed directly; other keys are deserialized from the UTF-8 bytes.
    ///
    /// @throws RuntimeException if the text is not a valid key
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

    /// Serializes a key with the store's serde.
    @SuppressWarnings("unchecked")
    public byte[] keyBytes(Object key) {
        return keys.bytes((K) key);
    }

    /// Serializes a value with the store's serde.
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
