package moldau.streams.engine.dsl;

import java.util.Optional;
import java.util.Set;
import moldau.client.engine.producer.Murmur2;
import moldau.streams.kstream.Windowed;
import moldau.streams.kstream.internals.WindowedSerializer;
import moldau.streams.processor.StreamPartitioner;

/// Sends all windows of a key to the partition that the key alone would have.
record WindowedPartitioner<K, V>(WindowedSerializer<K> serializer)
        implements StreamPartitioner<Windowed<K>, V> {
    @Override
    public Optional<Set<Integer>> partitions(
            String topic, Windowed<K> key, V value, int numPartitions) {
        return key == null ? Optional.empty() : Optional.of(Set.of(
                Murmur2.partition(serializer.serializeBaseKey(topic, key), numPartitions)));
    }
}
