package moldau.streams.kstream;

import java.time.Duration;
import java.util.Map;
import moldau.streams.kstream.internals.EagerBuffer;
import moldau.streams.kstream.internals.StrictBuffer;
import moldau.streams.kstream.internals.Suppression;

/// Which updates of a table are held back, how long, and in how much memory.
public interface Suppressed<K> extends NamedOperation<Suppressed<K>> {
    /// A buffer that never gives out a row early: it grows, or stops the application.
    interface StrictBufferConfig extends BufferConfig<StrictBufferConfig> {
    }

    /// A buffer that gives out its oldest rows when it is full.
    interface EagerBufferConfig extends BufferConfig<EagerBufferConfig> {
    }

    /// How large a buffer may get, and what happens then.
    interface BufferConfig<BC extends BufferConfig<BC>> {
        /// At most so many keys; the oldest leave early.
        static EagerBufferConfig maxRecords(long recordLimit) {
            return new EagerBuffer(recordLimit, Long.MAX_VALUE, Map.of());
        }

        BC withMaxRecords(long recordLimit);

        /// At most so many bytes; the oldest rows leave early.
        static EagerBufferConfig maxBytes(long byteLimit) {
            return new EagerBuffer(Long.MAX_VALUE, byteLimit, Map.of());
        }

        BC withMaxBytes(long byteLimit);

        /// As much as there is: a heap that is too small ends the process.
        static StrictBufferConfig unbounded() {
            return new StrictBuffer(Long.MAX_VALUE, Long.MAX_VALUE, Map.of());
        }

        StrictBufferConfig withNoBound();

        /// A full buffer is an error that stops the thread.
        StrictBufferConfig shutDownWhenFull();

        /// A full buffer gives out its oldest rows.
        EagerBufferConfig emitEarlyWhenFull();

        /// Without a changelog: what is held back is lost when the task moves.
        BC withLoggingDisabled();

        /// @param config settings of the changelog topic
        BC withLoggingEnabled(Map<String, String> config);
    }

    /// Only the final result of each window, after its grace period.
    static Suppressed<Windowed<?>> untilWindowCloses(StrictBufferConfig bufferConfig) {
        return new Suppression<>(null, bufferConfig, Duration.ZERO, true);
    }

    /// The latest update of a row, this long after the first one held back.
    static <K> Suppressed<K> untilTimeLimit(
            Duration timeToWaitForMoreEvents, BufferConfig<?> bufferConfig) {
        return new Suppression<>(null, bufferConfig, timeToWaitForMoreEvents, false);
    }

    @Override
    Suppressed<K> withName(String name);
}
