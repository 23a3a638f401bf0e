package moldau.streams.engine.run;

import java.util.Set;
import moldau.client.TopicPartition;
import moldau.streams.StreamsMetadata;
import moldau.streams.state.HostInfo;

record InstanceMetadata(HostInfo hostInfo, Set<String> stateStoreNames,
        Set<TopicPartition> topicPartitions, Set<TopicPartition> standbyTopicPartitions,
        Set<String> standbyStateStoreNames) implements StreamsMetadata {
    @Override
    public String host() {
        return hostInfo.host();
    }

    @Override
    public int port() {
        return hostInfo.port();
    }
}
