package moldau.streams.processor;

import java.io.File;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import moldau.client.common.header.Headers;
import moldau.client.common.serialization.Serde;
import moldau.streams.StreamsMetrics;

/// The context of a `ValueTransformerWithKey` and of other transformers. Processors get the typed
/// [moldau.streams.processor.api.ProcessorContext].
public interface ProcessorContext {
    String applicationId();

    TaskId taskId();

    /// Returns the application's default serde for keys.
    Serde<?> keySerde();

    /// Returns the application's default serde for values.
    Serde<?> valueSerde();

    /// Returns the task's state directory.
    File stateDir();

    StreamsMetrics metrics();

    /// Registers a store. The store calls this when it is opened.
    void register(StateStore store, StateRestoreCallback stateRestoreCallback);

    /// Returns the store with this name, which must be connected to this node, or null if there is none.
    <S extends StateStore> S getStateStore(String name);

    /// Calls `callback` at every `interval` of the clock that `type` selects.
    Cancellable schedule(Duration interval, PunctuationType type, Punctuator callback);

    /// Schedules as [#schedule(Duration, PunctuationType, Punctuator)] does, with intervals that count from
    /// `startTime`.
    Cancellable schedule(
            Instant startTime, Duration interval, PunctuationType type, Punctuator callback);

    /// Forwards a record to all children.
    <K, V> void forward(K key, V value);

    /// Forwards a record to the children that `to` selects, with the timestamp of `to`.
    <K, V> void forward(K key, V value, To to);

    /// Requests a commit, which happens soon after this call.
    void commit();

    /// Returns the input topic of the current record, or null in a punctuator.
    String topic();

    /// Returns the input partition of the current record, or -1 in a punctuator.
    int partition();

    /// Returns the offset of the current record, or -1 in a punctuator.
    long offset();

    Headers headers();

    long timestamp();

    /// Returns the application's settings.
    Map<String, Object> appConfigs();

    /// Returns the settings whose names start with `prefix`, with the prefix removed.
    Map<String, Object> appConfigsWithPrefix(String prefix);

    long currentSystemTimeMs();

    long currentStreamTimeMs();
}
