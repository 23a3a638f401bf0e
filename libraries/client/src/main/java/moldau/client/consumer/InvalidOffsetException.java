package moldau.client.consumer;

import java.util.Set;
import moldau.client.TopicPartition;
import moldau.client.common.KafkaException;

/// There is no offset to read on at, and `auto.offset.reset` names none.
public abstract class InvalidOffsetException extends KafkaException {
    private static final long serialVersionUID = 1L;

    public InvalidOffsetException(String message) {
        super(message);
    }

    public abstract Set<TopicPartition> partitions();
}
