package moldau.client.consumer;

import moldau.client.common.KafkaException;

/// Offsets could not be committed, because the group has given their partitions to another member.
public class CommitFailedException extends KafkaException {
    private static final long serialVersionUID = 1L;

    public CommitFailedException() {
        this("The consumer is not in its group, so others may have its partitions; the next poll joins again. If"
                + " polls are further apart than max.poll.interval.ms, raise it, or make max.poll.records smaller.");
    }

    public CommitFailedException(String message) {
        super(message);
    }
}
