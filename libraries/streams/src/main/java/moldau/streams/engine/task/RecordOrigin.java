package moldau.streams.engine.task;

import moldau.client.common.header.Headers;
import moldau.client.common.header.internals.RecordHeaders;
import moldau.streams.processor.RecordContext;
import moldau.streams.processor.api.RecordMetadata;

/// Where a record came from, its time and headers. What a cache or buffer holds back goes on in its
/// own origin.
///
/// @param topic null if no input record was at work
/// @param sourceRawKey null if there was none or it is not kept
/// @param sourceRawValue null if there was none or it is not kept
public record RecordOrigin(String topic, int partition, long offset, long timestamp, Headers headers,
        byte[] sourceRawKey, byte[] sourceRawValue) implements RecordContext, RecordMetadata {

    /// One to keep, of one that may be borrowed.
    static RecordOrigin of(RecordContext any) {
        return any instanceof RecordOrigin own ? own : new RecordOrigin(any.topic(), any.partition(), any.offset(),
                any.timestamp(), any.headers(), any.sourceRawKey(), any.sourceRawValue());
    }

    /// Outside of any record, as in punctuators.
    public static RecordOrigin at(long timestamp) {
        return new RecordOrigin(null, -1, -1, timestamp, new RecordHeaders(), null, null);
    }
}
