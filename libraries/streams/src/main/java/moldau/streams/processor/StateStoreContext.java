package moldau.streams.processor;

import java.io.File;
import java.util.Map;
import java.util.Optional;
import moldau.client.common.serialization.Serde;
import moldau.streams.StreamsMetrics;
import moldau.streams.processor.api.RecordMetadata;

/// Gives a store access to its task.
public interface StateStoreContext {
    String applicationId();

    TaskId taskId();

    /// Returns the origin of the record that is being processed, if there is one.
    Optional<RecordMetadata> recordMetadata();

    Serde<?> keySerde();

    Serde<?> valueSerde();

    /// Returns the task's state directory.
    File stateDir();

    StreamsMetrics metrics();

    /// Registers a store with the task.
    ///
    /// @param stateRestoreCallback restores the store from its changelog; null if that is not needed
    void register(StateStore store, StateRestoreCallback stateRestoreCallback);

    /// Registers a store with the task.
    ///
    /// @param commitCallback is called before the store's offsets are saved
    void register(StateStore store, StateRestoreCallback stateRestoreCallback,
            CommitCallback commitCallback);

    Map<String, Object> appConfigs();

    /// Returns the settings whose names start with `prefix`, with the prefix removed.
    Map<String, Object> appConfigsWithPrefix(String prefix);
}
