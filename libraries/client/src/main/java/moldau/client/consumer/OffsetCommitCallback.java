package moldau.client.consumer;

import java.util.Map;
import moldau.client.TopicPartition;

/// Receives the result of an asynchronous commit, on the thread that polls.
public interface OffsetCommitCallback {
    /// Is called when the commit has ended.
    ///
    /// @param exception null on success
    void onComplete(Map<TopicPartition, OffsetAndMetadata> offsets, Exception exception);
}
