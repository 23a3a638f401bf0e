package moldau.streams.kstream;

import moldau.client.common.serialization.Serde;
import moldau.streams.processor.StreamPartitioner;

/// Options for repartitioning a stream.
///
/// @param <K> the type of the keys
/// @param <V> the type of the values
/// @param name becomes part of the repartition topic's name
/// @param numberOfPartitions null for as many partitions as the upstream topics have
public record Repartitioned<K, V>(
        String name, Serde<K> keySerde, Serde<V> valueSerde, Integer numberOfPartitions,
        StreamPartitioner<K, V> streamPartitioner)
        implements NamedOperation<Repartitioned<K, V>> {

    public static <K, V> Repartitioned<K, V> as(String name) {
        return new Repartitioned<>(name, null, null, null, null);
    }

    public static <K, V> Repartitioned<K, V> with(Serde<K> keySerde, Serde<V> valueSerde) {
        return new Repartitioned<>(null, keySerde, valueSerde, null, null);
    }

    public static <K, V> Repartitioned<K, V> streamPartitioner(
            StreamPartitioner<K, V> partitioner) {
        return new Repartitioned<>(null, null, null, null, partitioner);
    }

    public static <K, V> Repartitioned<K, V> numberOfPartitions(int numberOfPartitions) {
        return new Repartitioned<>(null, null, null, numberOfPartitions, null);
    }

    @Override
    public Repartitioned<K, V> withName(String name) {
        return new Repartitioned<>(
                name, keySerde, valueSerde, numberOfPartitions, streamPartitioner);
    }

    public Repartitioned<K, V> withNumberOfPartitions(int numberOfPartitions) {
        return new Repartitioned<>(
                name, keySerde, valueSerde, numberOfPartitions, streamPartitioner);
    }

    public Repartitioned<K, V> withKeySerde(Serde<K> keySerde) {
        return new Repartitioned<>(
                name, keySerde, valueSerde, numberOfPartitions, streamPartitioner);
    }

    public Repartitioned<K, V> withValueSerde(Serde<V> valueSerde) {
        return new Repartitioned<>(
                name, keySerde, valueSerde, numberOfPartitions, streamPartitioner);
    }

    public Repartitioned<K, V> withStreamPartitioner(StreamPartitioner<K, V> partitioner) {
        return new Repartitioned<>(name, keySerde, valueSerde, numberOfPartitions, partitioner);
    }
}
