package moldau.client.common.errors;

import java.nio.ByteBuffer;
import moldau.client.TopicPartition;
import moldau.client.common.header.Headers;
import moldau.client.common.record.TimestampType;

/// A record's key or value cannot be deserialized. To skip the record, seek to the offset after it.
public class RecordDeserializationException extends SerializationException {
    private static final long serialVersionUID = 1L;

    /// Which part of the record could not be deserialized.
    public enum DeserializationExceptionOrigin { KEY, VALUE }

    private final DeserializationExceptionOrigin origin;
    private final TopicPartition partition;
    private final long offset;
    private final TimestampType timestampType;
    private final long timestamp;
    private final transient ByteBuffer keyBuffer;
    private final transient ByteBuffer valueBuffer;
    private final transient Headers headers;

    /// @deprecated This constructor lacks the record's contents.
    @Deprecated
    public RecordDeserializationException(TopicPartition partition, long offset, String message, Throwable cause) {
        this(null, partition, offset, -1, TimestampType.NO_TIMESTAMP_TYPE, null, null, null, message, cause);
    }

    public RecordDeserializationException(
            DeserializationExceptionOrigin origin, TopicPartition partition, long offset,
            long timestamp, TimestampType timestampType, ByteBuffer keyBuffer,
            ByteBuffer valueBuffer, Headers headers, String message, Throwable cause) {
        super(message, cause);
        this.origin = origin;
        this.partition = partition;
        this.offset = offset;
        this.timestampType = timestampType;
        this.timestamp = timestamp;
        this.keyBuffer = keyBuffer;
        this.valueBuffer = valueBuffer;
        this.headers = headers;
    }

    public DeserializationExceptionOrigin origin() {
        return origin;
    }

    public TopicPartition topicPartition() {
        return partition;
    }

    public long offset() {
        return offset;
    }

    public TimestampType timestampType() {
        return timestampType;
    }

    public long timestamp() {
        return timestamp;
    }

    public ByteBuffer keyBuffer() {
        return keyBuffer;
    }

    public ByteBuffer valueBuffer() {
        return valueBuffer;
    }

    public Headers headers() {
        return headers;
    }
}
