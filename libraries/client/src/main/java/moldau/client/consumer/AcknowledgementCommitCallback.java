package moldau.client.consumer;

import java.util.Map;
import java.util.Set;
import moldau.client.common.TopicIdPartition;

/// Hears what came of a share consumer's acknowledgements, on its thread and from within its calls. It may not use
/// the consumer, but for [ShareConsumer#wakeup].
@FunctionalInterface
public interface AcknowledgementCommitCallback {
    /// @param offsets of one partition
    /// @param exception null if they count; else the records may be delivered again
    void onComplete(Map<TopicIdPartition, Set<Long>> offsets, Exception exception);
}
