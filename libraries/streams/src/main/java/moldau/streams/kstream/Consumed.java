package moldau.streams.kstream;

import moldau.client.common.serialization.Serde;
import moldau.streams.AutoOffsetReset;
import moldau.streams.Topology;
import moldau.streams.processor.TimestampExtractor;

/// Options for reading a topic. An option that is null is taken from the application's settings.
///
/// @param <K> the type of the keys
/// @param <V> the type of the values
/// @param resetPolicy where to start if the group has no committed offset
public record Consumed<K, V>(
        Serde<K> keySerde, Serde<V> valueSerde, TimestampExtractor timestampExtractor,
        AutoOffsetReset resetPolicy, String name) implements NamedOperation<Consumed<K, V>> {

    public static <K, V> Consumed<K, V> with(
            Serde<K> keySerde, Serde<V> valueSerde, TimestampExtractor timestampExtractor,
            AutoOffsetReset resetPolicy) {
        return new Consumed<>(keySerde, valueSerde, timestampExtractor, resetPolicy, null);
    }

    public static <K, V> Consumed<K, V> with(Serde<K> keySerde, Serde<V> valueSerde) {
        return new Consumed<>(keySerde, valueSerde, null, null, null);
    }

    public static <K, V> Consumed<K, V> with(TimestampExtractor timestampExtractor) {
        return new Consumed<>(null, null, timestampExtractor, null, null);
    }

    public static <K, V> Consumed<K, V> with(AutoOffsetReset resetPolicy) {
        return new Consumed<>(null, null, null, resetPolicy, null);
    }

    public static <K, V> Consumed<K, V> as(String processorName) {
        return new Consumed<>(null, null, null, null, processorName);
    }

    public Consumed<K, V> withKeySerde(Serde<K> keySerde) {
        return new Consumed<>(keySerde, valueSerde, timestampExtractor, resetPolicy, name);
    }

    public Consumed<K, V> withValueSerde(Serde<V> valueSerde) {
        return new Consumed<>(keySerde, valueSerde, timestampExtractor, resetPolicy, name);
    }

    public Consumed<K, V> withTimestampExtractor(TimestampExtractor timestampExtractor) {
        return new Consumed<>(keySerde, valueSerde, timestampExtractor, resetPolicy, name);
    }

    public Consumed<K, V> withOffsetResetPolicy(AutoOffsetReset resetPolicy) {
        return new Consumed<>(keySerde, valueSerde, timestampExtractor, resetPolicy, name);
    }

    @Override
    public Consumed<K, V> withName(String processorName) {
        return new Consumed<>(
                keySerde, valueSerde, timestampExtractor, resetPolicy, processorName);
    }

    @Deprecated
    public static <K, V> Consumed<K, V> with(Serde<K> keySerde, Serde<V> valueSerde,
            TimestampExtractor timestampExtractor, Topology.AutoOffsetReset resetPolicy) {
        return with(keySerde, valueSerde, timestampExtractor, Topology.AutoOffsetReset.newer(resetPolicy));
    }

    @Deprecated
    public static <K, V> Consumed<K, V> with(Topology.AutoOffsetReset resetPolicy) {
        return with(Topology.AutoOffsetReset.newer(resetPolicy));
    }

    @Deprecated
    public Consumed<K, V> withOffsetResetPolicy(Topology.AutoOffsetReset resetPolicy) {
        return withOffsetResetPolicy(Topology.AutoOffsetReset.newer(resetPolicy));
    }
}
