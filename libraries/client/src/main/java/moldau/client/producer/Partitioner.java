package moldau.client.producer;

import java.io.Closeable;
import moldau.client.common.Cluster;
import moldau.client.common.Configurable;

/// Says where records go that name no partition. Set as `partitioner.class`.
public interface Partitioner extends Configurable, Closeable {
    /// @param keyBytes null if the record has no key
    /// @param valueBytes null if it has no value
    int partition(String topic, Object key, byte[] keyBytes, Object value, byte[] valueBytes, Cluster cluster);

    @Override
    void close();
}
