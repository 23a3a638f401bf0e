package moldau.client.common;

import java.io.Serializable;
import java.util.Objects;

/// One broker's copy of a partition.
public record TopicPartitionReplica(String topic, int partition, int brokerId) implements Serializable {
    public TopicPartitionReplica {
        Objects.requireNonNull(topic, "topic");
    }

    @Override
    public String toString() {
        return topic + "-" + partition + "-" + brokerId;
    }
}
