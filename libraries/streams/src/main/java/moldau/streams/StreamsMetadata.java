package moldau.streams;

import java.util.Set;
import moldau.client.TopicPartition;
import moldau.streams.state.HostInfo;

/// An instance of the application that can be queried, with its stores and partitions.
public interface StreamsMetadata {
    /// Returns the instance's `application.server`.
    HostInfo hostInfo();

    /// Returns the stores of the instance's active tasks.
    Set<String> stateStoreNames();

    /// Returns the input partitions of the instance's active tasks.
    Set<TopicPartition> topicPartitions();

    /// Returns the input partitions of the instance's standby tasks.
    Set<TopicPartition> standbyTopicPartitions();

    Set<String> standbyStateStoreNames();

    String host();

    int port();
}
