package moldau.streams.engine.clients;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.client.common.header.internals.RecordHeaders;
import moldau.client.common.record.TimestampType;
import moldau.client.consumer.ConsumerRecord;
import moldau.wire.batch.Header;

/// What a poll brought of one partition, in the order of offsets.
public record PolledRecords(TopicPartition partition, List<ConsumerRecord<byte[], byte[]>> records) {
    /// A poll goes partition by partition.
    static List<PolledRecords> of(List<Received> all) {
        List<PolledRecords> parts = new ArrayList<>();
        List<ConsumerRecord<byte[], byte[]>> records = null;
        Received first = null;
        Optional<Integer> epoch = Optional.empty();
        for (Received each : all) {
            if (first == null || each.partition() != first.partition()
                    || !each.topic().equals(first.topic())) {
                first = each;
                records = new ArrayList<>();
                parts.add(new PolledRecords(new TopicPartition(each.topic(), each.partition()), records));
            }
            if (epoch.orElse(-1) != each.leaderEpoch()) {
                epoch = each.leaderEpoch() < 0 ? Optional.empty() : Optional.of(each.leaderEpoch());
            }
            records.add(of(each, epoch));
        }
        return parts;
    }

    private static ConsumerRecord<byte[], byte[]> of(Received each, Optional<Integer> epoch) {
        RecordHeaders headers = new RecordHeaders();
        for (int i = 0; i < each.headers().size(); i++) {
            Header header = each.headers().get(i);
            headers.add(header.key(), bytes(header.value()));
        }
        return new ConsumerRecord<>(each.topic(), each.partition(), each.offset(), each.timestampMs(),
                each.appendTime() ? TimestampType.LOG_APPEND_TIME : TimestampType.CREATE_TIME,
                each.key() == null ? ConsumerRecord.NULL_SIZE : each.key().length,
                each.value() == null ? ConsumerRecord.NULL_SIZE : each.value().length,
                each.key(), each.value(), headers, epoch);
    }

    static byte[] bytes(ByteBuffer value) {
        if (value == null) return null;
        byte[] bytes = new byte[value.remaining()];
        value.get(value.position(), bytes);
        return bytes;
    }
}
