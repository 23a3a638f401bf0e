package moldau.streams.processor;

import java.io.File;
import java.util.Map;
import java.util.Optional;
import moldau.client.common.serialization.Serde;
import moldau.streams.StreamsMetrics;
import moldau.streams.processor.api.RecordMetadata;

/// What a store may ask of the task it lives in.
public interface StateStoreContext {
    String applicationId();

    TaskId taskId();

    /// Where the record at work came from; empty if there is none.
    Optional<RecordMetadata> recordMetadata();

    Serde<?> keySerde();

    Serde<?> valueSerde();

    /// The task's own directory.
    File stateDir();

    StreamsMetrics metrics();

    /// Makes the store known to the task.
    ///
    /// @param stateRestoreCallback fills the store from its changelog; null if it needs none
    void register(StateStore store, StateRestoreCallback stateRestoreCallback);

    /// @param commitCallback called before offsets are written down
    void register(StateStore store, StateRestoreCallback stateRestoreCallback,
            CommitCallback commitCallback);

    Map<String, Object> appConfigs();

    /// The settings whose names begin with `prefix`, without it.
    Map<String, Object> appConfigsWithPrefix(String prefix);
}
