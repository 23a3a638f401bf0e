package moldau.streams.processor;

import moldau.client.common.header.Headers;

/// Where the record at work came from.
public interface RecordContext {
    /// The input topic; null if the record did not come from one (a punctuator made it).
    String topic();

    /// The input partition; -1 if there is none.
    int partition();

    /// The input offset; -1 if there is none.
    long offset();

    long timestamp();

    Headers headers();

    /// The key's bytes as they were read; null if they are gone or there were none.
    byte[] sourceRawKey();

    /// The value's bytes as they were read; null if they are gone or there were none.
    byte[] sourceRawValue();
}
