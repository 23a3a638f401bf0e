package moldau.streams.engine.task;

import moldau.client.common.header.Headers;
import moldau.client.common.header.internals.RecordHeaders;
import moldau.client.consumer.ConsumerRecord;
import moldau.streams.processor.api.Record;
import moldau.streams.processor.api.RecordMetadata;

/// A task's current record context and clocks. This one object is updated for each record and each forward.
final class CurrentRecord implements RecordMetadata {
    /// The thread that runs the task; null while it is restored or on standby.
    Thread worker;
    String topic;
    int partition = -1;
    long offset = -1;
    long timestamp;
    Headers headers = new RecordHeaders();
    byte[] rawKey;
    byte[] rawValue;
    long wallClockMs;
    long streamTimeMs = -1;
    private RecordOrigin origin;

    void begin(ConsumerRecord<byte[], byte[]> raw, Record<Object, Object> record) {
        topic = raw.topic();
        partition = raw.partition();
        offset = raw.offset();
        rawKey = raw.key();
        rawValue = raw.value();
        timestamp = record.timestamp();
        headers = record.headers();
        origin = null;
    }

    /// Updates the timestamp and headers when a node forwards a record. The input's topic and offset stay.
    void forwarded(long timestamp, Headers headers) {
        if (timestamp == this.timestamp && headers == this.headers) return;
        this.timestamp = timestamp;
        this.headers = headers;
        origin = null;
    }

    void set(RecordOrigin other) {
        topic = other.topic();
        partition = other.partition();
        offset = other.offset();
        timestamp = other.timestamp();
        headers = other.headers();
        rawKey = other.sourceRawKey();
        rawValue = other.sourceRawValue();
        origin = other;
    }

    @Override
    public String topic() {
        return topic;
    }

    @Override
    public int partition() {
        return partition;
    }

    @Override
    public long offset() {
        return offset;
    }

    /// Returns an immutable copy of the record context, which is created lazily.
    RecordOrigin origin() {
        if (origin == null) {
            origin = new RecordOrigin(topic, partition, offset, timestamp, headers, rawKey, rawValue);
        }
        return origin;
    }
}
