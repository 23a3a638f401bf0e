package moldau.streams.engine.task;

import moldau.client.consumer.ConsumerRecord;

/// Records as the client read them.
final class Raw {
    private Raw() {}

    /// The same record with its key and value as objects.
    static <K, V> ConsumerRecord<K, V> read(
            ConsumerRecord<byte[], byte[]> raw, K key, V value) {
        return new ConsumerRecord<>(raw.topic(), raw.partition(), raw.offset(), raw.timestamp(),
                raw.timestampType(), raw.serializedKeySize(), raw.serializedValueSize(), key, value,
                raw.headers(), raw.leaderEpoch());
    }
}
