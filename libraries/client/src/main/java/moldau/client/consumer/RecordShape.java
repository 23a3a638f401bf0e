package moldau.client.consumer;

import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.Optional;
import moldau.client.TopicPartition;
import moldau.client.common.errors.RecordDeserializationException;
import moldau.client.common.errors.RecordDeserializationException.DeserializationExceptionOrigin;
import moldau.client.common.header.Headers;
import moldau.client.common.header.internals.RecordHeader;
import moldau.client.common.header.internals.RecordHeaders;
import moldau.client.common.record.TimestampType;
import moldau.client.common.serialization.ByteBufferDeserializer;
import moldau.client.common.serialization.Deserializer;
import moldau.client.engine.consumer.Shape;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Records;

/// Deserializes fetched records into [ConsumerRecord]s, directly from the fetch buffer where that is safe.
final class RecordShape<K, V> implements Shape<ConsumerRecord<K, V>> {
    private final Deserializer<K> keyDeserializer;
    private final Deserializer<V> valueDeserializer;
    private final boolean lendsKeys;
    private final boolean lendsValues;
    /// The last record's leader epoch, which is reused because all records of a batch have the same.
    private Optional<Integer> leaderEpoch = Optional.empty();
    /// The buffer that held the last record, and a reusable view of it that is passed to the deserializers.
    private ByteBuffer window;
    private ByteBuffer view;

    RecordShape(Deserializer<K> keyDeserializer, Deserializer<V> valueDeserializer) {
        this.keyDeserializer = keyDeserializer;
        this.valueDeserializer = valueDeserializer;
        this.lendsKeys = isDoneWithBytes(keyDeserializer);
        this.lendsValues = isDoneWithBytes(valueDeserializer);
    }

    /// Returns whether a deserializer is known to keep no reference to its input buffer. A custom one might.
    private static boolean isDoneWithBytes(Deserializer<?> deserializer) {
        return deserializer.getClass().getPackage() == Deserializer.class.getPackage()
                && !(deserializer instanceof ByteBufferDeserializer);
    }

    @Override
    public ConsumerRecord<K, V> of(TopicPartition partition, Batch batch, Records at) {
        return of(partition, batch, at, Optional.empty());
    }

    /// A record that a share group delivers.
    ConsumerRecord<K, V> delivered(TopicPartition partition, Batch batch, Records at, short deliveries) {
        return of(partition, batch, at, Optional.of(deliveries));
    }

    private ConsumerRecord<K, V> of(TopicPartition partition, Batch batch, Records at, Optional<Short> deliveries) {
        Headers headers = at.headerCount() == 0 ? new RecordHeaders() : headers(at);
        String topic = partition.topic();
        K key = null;
        V value = null;
        var part = DeserializationExceptionOrigin.KEY;
        try {
            if (at.hasKey()) {
                key = keyDeserializer.deserialize(topic, headers,
                        lendsKeys ? lent(at, at.keyPosition(), at.keySize()) : wrap(at.keyBytes()));
            }
            part = DeserializationExceptionOrigin.VALUE;
            if (at.hasValue()) {
                value = valueDeserializer.deserialize(topic, headers,
                        lendsValues ? lent(at, at.valuePosition(), at.valueSize()) : wrap(at.valueBytes()));
            }
        } catch (Exception e) {
            throw unreadable(part, partition, batch, at, headers, e, deliveries.isPresent());
        }
        return new ConsumerRecord<>(partition.topic(), partition.partition(), at.offset(), at.timestamp(),
                type(batch), at.keySize(), at.valueSize(), key, value, headers, epoch(batch.leaderEpoch()), deliveries);
    }

    private ByteBuffer lent(Records at, int position, int size) {
        if (at.window() != window) {
            window = at.window();
            view = window.duplicate();
        }
        return view.limit(position + size).position(position);
    }

    private static Headers headers(Records at) {
        var headers = new RecordHeaders();
        for (var each : at.headers()) {
            headers.add(new RecordHeader(each.key(), each.value() == null ? null : each.value().array()));
        }
        return headers;
    }

    private static TimestampType type(Batch batch) {
        if (batch.magic() == 0) return TimestampType.NO_TIMESTAMP_TYPE;
        return batch.isAppendTime() ? TimestampType.LOG_APPEND_TIME : TimestampType.CREATE_TIME;
    }

    private Optional<Integer> epoch(int epoch) {
        if (epoch < 0) return Optional.empty();
        if (leaderEpoch.isEmpty() || leaderEpoch.get() != epoch) leaderEpoch = Optional.of(epoch);
        return leaderEpoch;
    }

    private static RecordDeserializationException unreadable(DeserializationExceptionOrigin part,
            TopicPartition partition, Batch batch, Records at, Headers headers, Exception why, boolean isShared) {
        String advice = isShared
                ? "It is released and will be delivered again, unless you reject it by its offset"
                : "Each poll retries it; to skip it, seek to offset " + (at.offset() + 1);
        return new RecordDeserializationException(part, partition, at.offset(), at.timestamp(), type(batch),
                wrap(at.keyBytes()), wrap(at.valueBytes()), headers, "The "
                + part.name().toLowerCase(Locale.ROOT) + " at offset " + at.offset() + " of " + partition
                + " cannot be deserialized. " + advice + ".", why);
    }

    private static ByteBuffer wrap(byte[] bytes) {
        return bytes == null ? null : ByteBuffer.wrap(bytes);
    }
}
