package moldau.streams.kstream;

import java.util.Objects;
import moldau.client.common.serialization.Serde;
import moldau.streams.processor.StreamPartitioner;

/// Options for writing a topic. An option that is null is taken from the application's settings. The `with` methods
/// change this object and return it.
public final class Produced<K, V> implements NamedOperation<Produced<K, V>> {
    private Serde<K> keySerde;
    private Serde<V> valueSerde;
    private StreamPartitioner<? super K, ? super V> partitioner;
    private String name;

    private Produced(
            Serde<K> keySerde, Serde<V> valueSerde,
            StreamPartitioner<? super K, ? super V> partitioner, String name) {
        this.keySerde = keySerde;
        this.valueSerde = valueSerde;
        this.partitioner = partitioner;
        this.name = name;
    }

    public static <K, V> Produced<K, V> with(Serde<K> keySerde, Serde<V> valueSerde) {
        return new Produced<>(keySerde, valueSerde, null, null);
    }

    public static <K, V> Produced<K, V> with(
            Serde<K> keySerde, Serde<V> valueSerde,
            StreamPartitioner<? super K, ? super V> partitioner) {
        return new Produced<>(keySerde, valueSerde, partitioner, null);
    }

    public static <K, V> Produced<K, V> as(String processorName) {
        return new Produced<>(null, null, null, processorName);
    }

    public static <K, V> Produced<K, V> keySerde(Serde<K> keySerde) {
        return new Produced<>(keySerde, null, null, null);
    }

    public static <K, V> Produced<K, V> valueSerde(Serde<V> valueSerde) {
        return new Produced<>(null, valueSerde, null, null);
    }

    public static <K, V> Produced<K, V> streamPartitioner(
            StreamPartitioner<? super K, ? super V> partitioner) {
        return new Produced<>(null, null, partitioner, null);
    }

    public Produced<K, V> withStreamPartitioner(
            StreamPartitioner<? super K, ? super V> partitioner) {
        this.partitioner = partitioner;
        return this;
    }

    public Produced<K, V> withValueSerde(Serde<V> valueSerde) {
        this.valueSerde = valueSerde;
        return this;
    }

    public Produced<K, V> withKeySerde(Serde<K> keySerde) {
        this.keySerde = keySerde;
        return this;
    }

    @Override
    public Produced<K, V> withName(String name) {
        this.name = name;
        return this;
    }

    public Serde<K> keySerde() {
        return keySerde;
    }

    public Serde<V> valueSerde() {
        return valueSerde;
    }

    public StreamPartitioner<? super K, ? super V> streamPartitioner() {
        return partitioner;
    }

    public String name() {
        return name;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Produced<?, ?> that && Objects.equals(keySerde, that.keySerde)
                && Objects.equals(valueSerde, that.valueSerde)
                && Objects.equals(partitioner, that.partitioner);
    }

    @Override
    public int hashCode() {
        return Objects.hash(keySerde, valueSerde, partitioner);
    }
}
