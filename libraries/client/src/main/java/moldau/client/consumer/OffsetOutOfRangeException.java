package moldau.client.consumer;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import moldau.client.TopicPartition;

/// The consumer's position is before the start or beyond the end of a log, and `auto.offset.reset` is `none`.
public class OffsetOutOfRangeException extends InvalidOffsetException {
    private static final long serialVersionUID = 1L;

    private final HashMap<TopicPartition, Long> offsets;

    public OffsetOutOfRangeException(Map<TopicPartition, Long> offsetOutOfRangePartitions) {
        this("These offsets are not in the log, and auto.offset.reset is none: "
                + offsetOutOfRangePartitions, offsetOutOfRangePartitions);
    }

    public OffsetOutOfRangeException(
            String message, Map<TopicPartition, Long> offsetOutOfRangePartitions) {
        super(message);
        this.offsets = new HashMap<>(offsetOutOfRangePartitions);
    }

    public Map<TopicPartition, Long> offsetOutOfRangePartitions() {
        return offsets == null ? Map.of() : Collections.unmodifiableMap(offsets);
    }

    @Override
    public Set<TopicPartition> partitions() {
        return offsetOutOfRangePartitions().keySet();
    }
}
