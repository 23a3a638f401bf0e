package moldau.client.consumer;

import java.util.Set;
import moldau.client.TopicPartition;
import moldau.client.common.KafkaException;

/// The consumer has no valid position in a partition, and `auto.offset.reset` is `none`.
public abstract class InvalidOffsetException extends KafkaException {
    private static final long serialVersionUID = 1L;

    public InvalidOffsetException(String message) {
        super(message);
    }

    public abstract Set<TopicPartition> partitions();
}
