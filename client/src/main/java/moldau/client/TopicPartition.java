package moldau.client;

import java.io.Serializable;

/// A partition of a topic, named.
public record TopicPartition(String topic, int partition) implements Comparable<TopicPartition>, Serializable {
    @Override
    public int compareTo(TopicPartition other) {
        int order = topic.compareTo(other.topic);
        return order != 0 ? order : Integer.compare(partition, other.partition);
    }

    @Override
    public String toString() {
        return topic + "-" + partition;
    }
}
