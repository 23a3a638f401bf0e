package moldau.streams.processor;

import java.io.File;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import moldau.client.common.header.Headers;
import moldau.client.common.serialization.Serde;
import moldau.streams.StreamsMetrics;

/// What `ValueTransformerWithKey` and its kind may ask of their surroundings. Processors get
/// [moldau.streams.processor.api.ProcessorContext], which is typed.
public interface ProcessorContext {
    String applicationId();

    TaskId taskId();

    /// The serde of keys set for the application.
    Serde<?> keySerde();

    /// The serde of values set for the application.
    Serde<?> valueSerde();

    /// The task's own directory.
    File stateDir();

    StreamsMetrics metrics();

    /// Called by a store when it is opened.
    void register(StateStore store, StateRestoreCallback stateRestoreCallback);

    /// @return the store of that name, which must be connected to this node; null if there is none
    <S extends StateStore> S getStateStore(String name);

    /// Calls `callback` every `interval`, by the clock that `type` names.
    Cancellable schedule(Duration interval, PunctuationType type, Punctuator callback);

    /// As [#schedule(Duration, PunctuationType, Punctuator)], counted from `startTime`.
    Cancellable schedule(
            Instant startTime, Duration interval, PunctuationType type, Punctuator callback);

    /// Gives a record to all children.
    <K, V> void forward(K key, V value);

    /// Gives a record to the children that `to` names, with its timestamp.
    <K, V> void forward(K key, V value, To to);

    /// Asks for a commit soon; it does not happen within this call.
    void commit();

    /// The input topic of the current record; null in a punctuator.
    String topic();

    /// The input partition of the current record; -1 in a punctuator.
    int partition();

    /// The offset of the current record; -1 in a punctuator.
    long offset();

    Headers headers();

    long timestamp();

    /// The application's settings, as they were given.
    Map<String, Object> appConfigs();

    /// The settings whose names begin with `prefix`, without it.
    Map<String, Object> appConfigsWithPrefix(String prefix);

    long currentSystemTimeMs();

    long currentStreamTimeMs();
}
