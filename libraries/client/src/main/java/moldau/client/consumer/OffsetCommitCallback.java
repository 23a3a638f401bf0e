package moldau.client.consumer;

import java.util.Map;
import moldau.client.TopicPartition;

/// Hears what became of a commit that nobody waited for, on the thread that polls.
public interface OffsetCommitCallback {
    /// @param exception why nothing was committed, or null
    void onComplete(Map<TopicPartition, OffsetAndMetadata> offsets, Exception exception);
}
