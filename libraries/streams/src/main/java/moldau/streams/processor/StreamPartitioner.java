package moldau.streams.processor;

import java.util.Optional;
import java.util.Set;
import moldau.client.common.header.Headers;

/// Chooses the partitions a record is written to.
public interface StreamPartitioner<K, V> {
    /// @return empty: as a producer does it, by the key's hash; an empty set drops the record;
    ///     several numbers write it several times
    Optional<Set<Integer>> partitions(String topic, K key, V value, int numPartitions);

    /// As the other one, for those who look at headers too.
    default Optional<Set<Integer>> partitions(
            String topic, K key, V value, Headers headers, int numPartitions) {
        return partitions(topic, key, value, numPartitions);
    }
}
