package moldau.client.common.errors;

import java.util.Map;
import moldau.client.TopicPartition;

/// A record is larger than the client or the topic takes: `max.request.size`, `max.message.bytes`.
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

    /// Where such a record stands in the way of a consumer, and at which offset.
    public Map<TopicPartition, Long> recordTooLargePartitions() {
        return recordTooLargePartitions == null ? Map.of() : recordTooLargePartitions;
    }
}
