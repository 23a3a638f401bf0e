package moldau.streams.engine.task;

import moldau.streams.processor.FailOnInvalidTimestamp;
import moldau.streams.processor.LogAndSkipOnInvalidTimestamp;
import moldau.streams.processor.TimestampExtractor;
import moldau.streams.processor.UsePartitionTimeOnInvalidTimestamp;

/// What is known of timestamp extractors, so that the usual ones cost nothing.
final class Extractors {
    private Extractors() {}

    /// Whether the answer is the record's own timestamp, unless that is negative.
    static boolean takeOwnTimestamp(TimestampExtractor extractor) {
        Class<?> type = extractor.getClass();
        return type == FailOnInvalidTimestamp.class || type == LogAndSkipOnInvalidTimestamp.class
                || type == UsePartitionTimeOnInvalidTimestamp.class;
    }
}
