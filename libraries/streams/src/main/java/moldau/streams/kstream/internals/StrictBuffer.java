package moldau.streams.kstream.internals;

import java.util.Map;
import moldau.streams.kstream.Suppressed.EagerBufferConfig;
import moldau.streams.kstream.Suppressed.StrictBufferConfig;

/// A buffer that fails when it is full.
///
/// @param topicConfig the settings of the changelog, or null if there is none
public record StrictBuffer(long maxRecords, long maxBytes, Map<String, String> topicConfig)
        implements StrictBufferConfig {

    @Override
    public StrictBufferConfig withMaxRecords(long recordLimit) {
        return new StrictBuffer(recordLimit, maxBytes, topicConfig);
    }

    @Override
    public StrictBufferConfig withMaxBytes(long byteLimit) {
        return new StrictBuffer(maxRecords, byteLimit, topicConfig);
    }

    @Override
    public StrictBufferConfig withNoBound() {
        return new StrictBuffer(Long.MAX_VALUE, Long.MAX_VALUE, topicConfig);
    }

    @Override
    public StrictBufferConfig shutDownWhenFull() {
        return new StrictBuffer(maxRecords, maxBytes, topicConfig);
    }

    @Override
    public EagerBufferConfig emitEarlyWhenFull() {
        return new EagerBuffer(maxRecords, maxBytes, topicConfig);
    }

    @Override
    public StrictBufferConfig withLoggingDisabled() {
        return new StrictBuffer(maxRecords, maxBytes, null);
    }

    @Override
    public StrictBufferConfig withLoggingEnabled(Map<String, String> config) {
        return new StrictBuffer(maxRecords, maxBytes, config);
    }
}
