package moldau.streams.engine.clients;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import moldau.client.TopicPartition;
import moldau.client.common.header.internals.RecordHeaders;
import moldau.client.common.record.TimestampType;
import moldau.client.consumer.ConsumerRecord;
import moldau.client.engine.consumer.PlainConsumer;
import moldau.client.engine.consumer.Shape;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Header;
import moldau.wire.batch.Records;

/// The records of one partition that a poll returned, in offset order.
public record PolledRecords(TopicPartition partition, List<ConsumerRecord<byte[], byte[]>> records) {
    /// Builds `ConsumerRecord`s directly from fetched batches. Each consumer needs its own instance.
    static final class Shaping implements Shape<ConsumerRecord<byte[], byte[]>> {
        private Optional<Integer> epoch = Optional.empty();

        @Override
        public ConsumerRecord<byte[], byte[]> of(TopicPartition partition, Batch batch, Records at) {
            int leaderEpoch = batch.leaderEpoch();
            if (epoch.orElse(-1) != leaderEpoch) epoch = leaderEpoch < 0 ? Optional.empty() : Optional.of(leaderEpoch);
            byte[] key = at.keyBytes();
            byte[] value = at.valueBytes();
            return new ConsumerRecord<>(partition.topic(), partition.partition(), at.offset(), at.timestamp(),
                    batch.isAppendTime() ? TimestampType.LOG_APPEND_TIME : TimestampType.CREATE_TIME,
                    key == null ? ConsumerRecord.NULL_SIZE : key.length,
                    value == null ? ConsumerRecord.NULL_SIZE : value.length,
                    key, value, at.headerCount() == 0 ? new RecordHeaders() : headers(at.headers()), epoch);
        }
    }

    /// @param consumer must have been opened with a [Shaping]
    @SuppressWarnings("unchecked")
    static List<PolledRecords> poll(PlainConsumer consumer, Duration timeout) {
        ArrayList<PolledRecords> parts = new ArrayList<>();
        // A poll delivers the records of each partition consecutively.
        consumer.poll(timeout, (partition, record) -> {
            if (parts.isEmpty() || !parts.getLast().partition.equals(partition)) {
                parts.add(new PolledRecords(partition, new ArrayList<>()));
            }
            parts.getLast().records.add((ConsumerRecord<byte[], byte[]>) record);
        });
        return parts;
    }

    static RecordHeaders headers(List<Header> plain) {
        RecordHeaders headers = new RecordHeaders();
        for (Header each : plain) headers.add(each.key(), bytes(each.value()));
        return headers;
    }

    static byte[] bytes(ByteBuffer value) {
        if (value == null) return null;
        byte[] bytes = new byte[value.remaining()];
        value.get(value.position(), bytes);
        return bytes;
    }
}
