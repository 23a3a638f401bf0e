package moldau.client.consumer;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import moldau.client.TopicPartition;

/// The log was truncated before the consumer's position, because a replica that lacked records became its leader.
public class LogTruncationException extends OffsetOutOfRangeException {
    private static final long serialVersionUID = 1L;

    private final HashMap<TopicPartition, OffsetAndMetadata> divergentOffsets;

    public LogTruncationException(
            Map<TopicPartition, Long> fetchOffsets, Map<TopicPartition, OffsetAndMetadata> divergentOffsets) {
        this("The log was truncated: not all records read before " + fetchOffsets + " still exist, and it diverges at "
                + divergentOffsets + ". Seek to that offset, or set auto.offset.reset.", fetchOffsets,
                divergentOffsets);
    }

    public LogTruncationException(String message, Map<TopicPartition, Long> fetchOffsets,
            Map<TopicPartition, OffsetAndMetadata> divergentOffsets) {
        super(message, fetchOffsets);
        this.divergentOffsets = new HashMap<>(divergentOffsets);
    }

    /// Returns the first offset at which each log differs from what was read, where that is known.
    public Map<TopicPartition, OffsetAndMetadata> divergentOffsets() {
        return Collections.unmodifiableMap(divergentOffsets);
    }
}
