package org.apache.kafka.common.replica;

import java.io.Closeable;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.TopicPartition;

/// A broker's plug-in that says which replica a consumer is to read from (`replica.selector.class`, KIP-392).
public interface ReplicaSelector extends Configurable, Closeable {
    /// @return empty for the leader
    Optional<ReplicaView> select(
            TopicPartition topicPartition, ClientMetadata clientMetadata, PartitionView partitionView);

    @Override
    default void close() throws IOException {}

    @Override
    default void configure(Map<String, ?> configs) {}
}
