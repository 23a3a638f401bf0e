package moldau.streams.engine.task;

import moldau.streams.processor.FailOnInvalidTimestamp;
import moldau.streams.processor.LogAndSkipOnInvalidTimestamp;
import moldau.streams.processor.TimestampExtractor;
import moldau.streams.processor.UsePartitionTimeOnInvalidTimestamp;

/// Recognizes the built-in timestamp extractors, so that calls to them can be skipped.
final class Extractors {
    private Extractors() {}

    /// Whether the extractor always returns the record's own timestamp if that is not negative.
    static boolean takeOwnTimestamp(TimestampExtractor extractor) {
        Class<?> type = extractor.getClass();
        return type == FailOnInvalidTimestamp.class || type == LogAndSkipOnInvalidTimestamp.class
                || type == UsePartitionTimeOnInvalidTimestamp.class;
    }
}
