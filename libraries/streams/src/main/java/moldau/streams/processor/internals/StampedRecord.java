package moldau.streams.processor.internals;

import moldau.client.consumer.ConsumerRecord;

/// A record in the form in which a tracing agent reads it. See [StreamTask].
public final class StampedRecord {
    /// This is a [ConsumerRecord]. The agent links to a field of type `Object`.
    public final Object value;
    public final long timestamp;
    private final ConsumerRecord<?, ?> record;

    StampedRecord(ConsumerRecord<?, ?> record) {
        this.value = record;
        this.timestamp = record.timestamp();
        this.record = record;
    }

    public String topic() {
        return record.topic();
    }

    public int partition() {
        return record.partition();
    }

    public long offset() {
        return record.offset();
    }
}
