package moldau.client.common;

import java.io.Serializable;
import java.util.Objects;

/// The replica of a partition on one broker.
public record TopicPartitionReplica(String topic, int partition, int brokerId) implements Serializable {
    public TopicPartitionReplica {
        Objects.requireNonNull(topic, "topic");
    }

    @Override
    public String toString() {
        return topic + "-" + partition + "-" + brokerId;
    }
}
