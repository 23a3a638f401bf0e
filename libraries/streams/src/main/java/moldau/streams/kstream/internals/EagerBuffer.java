package moldau.streams.kstream.internals;

import java.util.Map;
import moldau.streams.kstream.Suppressed.EagerBufferConfig;
import moldau.streams.kstream.Suppressed.StrictBufferConfig;

/// A buffer that emits its oldest rows when it is full.
///
/// @param topicConfig the settings of the changelog, or null if there is none
public record EagerBuffer(long maxRecords, long maxBytes, Map<String, String> topicConfig)
        implements EagerBufferConfig {

    @Override
    public EagerBufferConfig withMaxRecords(long recordLimit) {
        return new EagerBuffer(recordLimit, maxBytes, topicConfig);
    }

    @Override
    public EagerBufferConfig withMaxBytes(long byteLimit) {
        return new EagerBuffer(maxRecords, byteLimit, topicConfig);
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
    public EagerBufferConfig withLoggingDisabled() {
        return new EagerBuffer(maxRecords, maxBytes, null);
    }

    @Override
    public EagerBufferConfig withLoggingEnabled(Map<String, String> config) {
        return new EagerBuffer(maxRecords, maxBytes, config);
    }
}
