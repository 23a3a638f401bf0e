package moldau.client;

import java.io.Serializable;

/// A topic's name and a partition number.
public record TopicPartition(String topic, int partition) implements Comparable<TopicPartition>, Serializable {
    /// That of Apache's class, so that each reads what the other has put into a checkpoint.
    private static final long serialVersionUID = -613627415771699627L;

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
