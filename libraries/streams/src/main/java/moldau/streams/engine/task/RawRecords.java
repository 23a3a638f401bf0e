package moldau.streams.engine.task;

import moldau.client.consumer.ConsumerRecord;

/// A helper for consumer records whose keys and values are still bytes.
final class RawRecords {
    private RawRecords() {}

    /// Returns a copy of a raw record with its deserialized key and value.
    static <K, V> ConsumerRecord<K, V> read(
            ConsumerRecord<byte[], byte[]> raw, K key, V value) {
        return new ConsumerRecord<>(raw.topic(), raw.partition(), raw.offset(), raw.timestamp(),
                raw.timestampType(), raw.serializedKeySize(), raw.serializedValueSize(), key, value,
                raw.headers(), raw.leaderEpoch());
    }
}
