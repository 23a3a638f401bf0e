package moldau.client.common.errors;

import java.util.Map;
import moldau.client.TopicPartition;

/// A record is larger than the client's `max.request.size` or the topic's `max.message.bytes`.
public class RecordTooLargeException extends ApiException {
    private static final long serialVersionUID = 1L;

    private final Map<TopicPartition, Long> recordTooLargePartitions;

    public RecordTooLargeException() {
        this.recordTooLargePartitions = Map.of();
    }

    public RecordTooLargeException(String message) {
        super(message);
        this.recordTooLargePartitions = Map.of();
    }

    public RecordTooLargeException(Throwable cause) {
        super(cause);
        this.recordTooLargePartitions = Map.of();
    }

    public RecordTooLargeException(String message, Throwable cause) {
        super(message, cause);
        this.recordTooLargePartitions = Map.of();
    }

    public RecordTooLargeException(
            String message, Map<TopicPartition, Long> recordTooLargePartitions) {
        super(message);
        this.recordTooLargePartitions = Map.copyOf(recordTooLargePartitions);
    }

    /// Returns the partitions and offsets at which such records block a consumer.
    public Map<TopicPartition, Long> recordTooLargePartitions() {
        return recordTooLargePartitions == null ? Map.of() : recordTooLargePartitions;
    }
}
