package moldau.streams.kstream;

import java.time.Duration;
import java.util.Map;
import moldau.streams.kstream.internals.EagerBuffer;
import moldau.streams.kstream.internals.StrictBuffer;
import moldau.streams.kstream.internals.Suppression;

/// Says which updates of a table are held back, for how long, and in how much memory.
public interface Suppressed<K> extends NamedOperation<Suppressed<K>> {
    /// A buffer that never emits a row early. It either grows or stops the application.
    interface StrictBufferConfig extends BufferConfig<StrictBufferConfig> {
    }

    /// A buffer that emits its oldest rows when it is full.
    interface EagerBufferConfig extends BufferConfig<EagerBufferConfig> {
    }

    /// The size of a buffer, and what happens when it is full.
    interface BufferConfig<BC extends BufferConfig<BC>> {
        /// Limits the number of keys. The oldest rows are emitted early.
        static EagerBufferConfig maxRecords(long recordLimit) {
            return new EagerBuffer(recordLimit, Long.MAX_VALUE, Map.of());
        }

        BC withMaxRecords(long recordLimit);

        /// Limits the size in bytes. The oldest rows are emitted early.
        static EagerBufferConfig maxBytes(long byteLimit) {
            return new EagerBuffer(Long.MAX_VALUE, byteLimit, Map.of());
        }

        BC withMaxBytes(long byteLimit);

        /// Sets no limit. If the heap is too small, the application runs out of memory.
        static StrictBufferConfig unbounded() {
            return new StrictBuffer(Long.MAX_VALUE, Long.MAX_VALUE, Map.of());
        }

        StrictBufferConfig withNoBound();

        /// Makes a full buffer an error, which stops the thread.
        StrictBufferConfig shutDownWhenFull();

        /// Makes a full buffer emit its oldest rows.
        EagerBufferConfig emitEarlyWhenFull();

        /// Turns the changelog off. Buffered updates are then lost when the task moves.
        BC withLoggingDisabled();

        /// Turns the changelog on.
        ///
        /// @param config the settings of the changelog topic
        BC withLoggingEnabled(Map<String, String> config);
    }

    /// Emits only the final result of each window, after its grace period.
    static Suppressed<Windowed<?>> untilWindowCloses(StrictBufferConfig bufferConfig) {
        return new Suppression<>(null, bufferConfig, Duration.ZERO, true);
    }

    /// Emits the latest update of a key when this much time has passed since its first buffered update.
    static <K> Suppressed<K> untilTimeLimit(
            Duration timeToWaitForMoreEvents, BufferConfig<?> bufferConfig) {
        return new Suppression<>(null, bufferConfig, timeToWaitForMoreEvents, false);
    }

    @Override
    Suppressed<K> withName(String name);
}
