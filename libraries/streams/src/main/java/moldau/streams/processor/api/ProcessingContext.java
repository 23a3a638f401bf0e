package moldau.streams.processor.api;

import java.io.File;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import moldau.client.common.serialization.Serde;
import moldau.streams.StreamsMetrics;
import moldau.streams.processor.Cancellable;
import moldau.streams.processor.PunctuationType;
import moldau.streams.processor.Punctuator;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.TaskId;

/// What the contexts of all processors offer.
public interface ProcessingContext {
    String applicationId();

    TaskId taskId();

    /// Where the current record came from. In `init`, in a punctuator, and for what a punctuator forwards,
    /// the topic is null, and the partition and offset are -1.
    Optional<RecordMetadata> recordMetadata();

    /// Returns the application's default serde for keys.
    Serde<?> keySerde();

    /// Returns the application's default serde for values.
    Serde<?> valueSerde();

    /// Returns the task's state directory.
    File stateDir();

    StreamsMetrics metrics();

    /// Returns the store with this name, which must be connected to this node, or null if there is none.
    <S extends StateStore> S getStateStore(String name);

    /// Calls `callback` at every `interval` of the clock that `type` selects. Missed calls are skipped.
    Cancellable schedule(Duration interval, PunctuationType type, Punctuator callback);

    /// Schedules as [#schedule(Duration, PunctuationType, Punctuator)] does, with intervals that count from
    /// `startTime`.
    Cancellable schedule(
            Instant startTime, Duration interval, PunctuationType type, Punctuator callback);

    /// Requests a commit, which happens soon after this call.
    void commit();

    /// Returns the application's settings.
    Map<String, Object> appConfigs();

    /// Returns the settings whose names start with `prefix`, with the prefix removed.
    Map<String, Object> appConfigsWithPrefix(String prefix);

    long currentSystemTimeMs();

    /// Returns the largest timestamp that the task has seen, or -1 before its first record.
    long currentStreamTimeMs();
}
