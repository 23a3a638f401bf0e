package moldau.client.consumer;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import moldau.client.TopicPartition;

/// Records that were read are not in the log any more, for a replica that lacked them became its leader.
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

    /// The first offsets at which the log differs from what was read, where that is known.
    public Map<TopicPartition, OffsetAndMetadata> divergentOffsets() {
        return Collections.unmodifiableMap(divergentOffsets);
    }
}
