package moldau.streams.processor.internals;

import moldau.client.consumer.ConsumerRecord;

/// A record in the form in which a tracing agent reads it. See [StreamTask].
public final class StampedRecord {
    /// This is a [ConsumerRecord]. The agent links to a field of type `Object`.
    public final Object value;

    StampedRecord(ConsumerRecord<?, ?> record) {
        this.value = record;
    }
}
