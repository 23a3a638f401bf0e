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

/// What every processor may ask of its surroundings.
public interface ProcessingContext {
    String applicationId();

    TaskId taskId();

    /// Where the current record came from. It is empty in `init`. In a punctuator, and for what a punctuator forwards,
    /// the topic is null, and the partition and offset are -1.
    Optional<RecordMetadata> recordMetadata();

    /// The serde of keys set for the application.
    Serde<?> keySerde();

    /// The serde of values set for the application.
    Serde<?> valueSerde();

    /// The task's own directory.
    File stateDir();

    StreamsMetrics metrics();

    /// @return the store of that name, which must be connected to this node; null if there is none
    <S extends StateStore> S getStateStore(String name);

    /// Calls `callback` every `interval`, by the clock that `type` names. Missed calls are skipped.
    Cancellable schedule(Duration interval, PunctuationType type, Punctuator callback);

    /// As [#schedule(Duration, PunctuationType, Punctuator)], counted from `startTime`.
    Cancellable schedule(
            Instant startTime, Duration interval, PunctuationType type, Punctuator callback);

    /// Asks for a commit soon; it does not happen within this call.
    void commit();

    /// The application's settings, as they were given.
    Map<String, Object> appConfigs();

    /// The settings whose names begin with `prefix`, without it.
    Map<String, Object> appConfigsWithPrefix(String prefix);

    long currentSystemTimeMs();

    /// The largest timestamp the task has seen; -1 before its first record.
    long currentStreamTimeMs();
}
