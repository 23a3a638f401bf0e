package moldau.trials.simulation;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.wire.batch.Header;
import moldau.wire.batch.Records;

/// The value of a record that is sent: its number, then where it is meant to go, then padding.
///
/// ```
///   4711 t0-2 ........
/// ```
///
/// A tombstone has it in a header instead.
final class Tag {
    private Tag() {}

    static byte[] of(long record, TopicPartition partition, int bytes) {
        byte[] text = (record + " " + partition + " ").getBytes(StandardCharsets.US_ASCII);
        byte[] value = Arrays.copyOf(text, Math.max(bytes, text.length));
        Arrays.fill(value, text.length, value.length, (byte) '.');
        return value;
    }

    /// What tells a tombstone's number.
    static List<Header> header(long record, TopicPartition partition) {
        return List.of(new Header("record", ByteBuffer.wrap(of(record, partition, 0))));
    }

    /// @return the number; negative if this is no value of ours
    static long record(ByteBuffer value) {
        if (value == null) return -1;
        long record = 0;
        for (int at = value.position(); at < value.limit(); at++) {
            int digit = value.get(at) - '0';
            if (digit < 0 || digit > 9) return at == value.position() ? -1 : record;
            record = record * 10 + digit;
        }
        return -1;
    }

    /// Of the record that `records` are at; negative if it is none of ours.
    static long record(Records records) {
        return records.hasValue() ? record(records.value()) : tombstone(records.headers());
    }

    static long record(Received received) {
        return received.value() == null ? tombstone(received.headers()) : record(ByteBuffer.wrap(received.value()));
    }

    private static long tombstone(List<Header> headers) {
        return headers.isEmpty() ? -1 : record(headers.getFirst().value());
    }
}
