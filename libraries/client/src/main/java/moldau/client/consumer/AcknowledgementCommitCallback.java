package moldau.client.consumer;

import java.util.Map;
import java.util.Set;
import moldau.client.common.TopicIdPartition;

/// Receives the results of a share consumer's acknowledgements. It runs on the consumer's thread, inside one of its
/// calls, and may call no method of the consumer except [ShareConsumer#wakeup].
@FunctionalInterface
public interface AcknowledgementCommitCallback {
    /// Is called with the result for one partition.
    ///
    /// @param exception null on success; otherwise, the records may be delivered again
    void onComplete(Map<TopicIdPartition, Set<Long>> offsets, Exception exception);
}
