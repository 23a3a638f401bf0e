package moldau.client.parallel;

import java.util.Optional;
import moldau.client.common.header.Headers;
import moldau.client.common.header.internals.RecordHeaders;
import moldau.client.common.serialization.Deserializer;
import moldau.client.consumer.ConsumerRecord;

/// Deserializes a record for the program's handler. Each attempt deserializes a fresh copy, so that the handler's
/// changes affect neither a retry nor the dead letter.
record DeserializingHandler<K, V>(Deserializer<K> keys, Deserializer<V> values, RecordHandler<K, V> handler) {
    void handle(ConsumerRecord<byte[], byte[]> raw, int attempt) throws Exception {
        var headers = new RecordHeaders(raw.headers().toArray());
        K key = read(keys, raw.topic(), headers, raw.key());
        V value = read(values, raw.topic(), headers, raw.value());
        handler.handle(new ConsumerRecord<>(raw.topic(), raw.partition(), raw.offset(), raw.timestamp(),
                raw.timestampType(), raw.serializedKeySize(), raw.serializedValueSize(), key, value, headers,
                raw.leaderEpoch(), Optional.of((short) Math.min(attempt, Short.MAX_VALUE))));
    }

    private static <T> T read(Deserializer<T> deserializer, String topic, Headers headers, byte[] bytes) {
        if (bytes == null) return null;
        byte[] copy = bytes.clone();
        // Deserializers need not be thread-safe, because an ordinary consumer calls them from one thread.
        synchronized (deserializer) {
            return deserializer.deserialize(topic, headers, copy);
        }
    }
}
