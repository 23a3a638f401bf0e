package moldau.client.producer;

import java.io.Closeable;
import moldau.client.common.Cluster;
import moldau.client.common.Configurable;

/// Chooses the partition of records that do not name one. Name it in `partitioner.class`.
public interface Partitioner extends Configurable, Closeable {
    /// Returns the partition for a record.
    ///
    /// @param keyBytes null if the record has no key
    /// @param valueBytes null if the record has no value
    int partition(String topic, Object key, byte[] keyBytes, Object value, byte[] valueBytes, Cluster cluster);

    @Override
    void close();
}
