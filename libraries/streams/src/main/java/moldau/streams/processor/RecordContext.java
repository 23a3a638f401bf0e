package moldau.streams.processor;

import moldau.client.common.header.Headers;

/// The origin of the record that is being processed.
public interface RecordContext {
    /// Returns the input topic, or null if a punctuator created the record.
    String topic();

    /// Returns the input partition, or -1 if there is none.
    int partition();

    /// Returns the input offset, or -1 if there is none.
    long offset();

    long timestamp();

    Headers headers();

    /// Returns the bytes of the input record's key, or null if it had none or they are no longer available.
    byte[] sourceRawKey();

    /// Returns the bytes of the input record's value, or null if it had none or they are no longer available.
    byte[] sourceRawValue();
}
