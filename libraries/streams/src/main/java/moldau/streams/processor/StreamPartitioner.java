package moldau.streams.processor;

import java.util.Optional;
import java.util.Set;
import moldau.client.common.header.Headers;

/// Chooses the partitions a record is written to.
public interface StreamPartitioner<K, V> {
    /// Returns the partitions for a record. An empty optional chooses by the key's hash, as a producer does. An empty
    /// set drops the record, and several partitions each get a copy.
    Optional<Set<Integer>> partitions(String topic, K key, V value, int numPartitions);

    /// Returns the partitions for a record, for partitioners that also look at its headers.
    default Optional<Set<Integer>> partitions(
            String topic, K key, V value, Headers headers, int numPartitions) {
        return partitions(topic, key, value, numPartitions);
    }
}
