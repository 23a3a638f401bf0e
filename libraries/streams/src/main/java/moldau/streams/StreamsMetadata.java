package moldau.streams;

import java.util.Set;
import moldau.client.TopicPartition;
import moldau.streams.state.HostInfo;

/// An instance of the application that can be asked, and what it has.
public interface StreamsMetadata {
    /// Its `application.server`.
    HostInfo hostInfo();

    /// Stores of which it has the active copy of some partition.
    Set<String> stateStoreNames();

    /// What its tasks read.
    Set<TopicPartition> topicPartitions();

    /// What the tasks read whose stores it keeps on standby.
    Set<TopicPartition> standbyTopicPartitions();

    Set<String> standbyStateStoreNames();

    String host();

    int port();
}
