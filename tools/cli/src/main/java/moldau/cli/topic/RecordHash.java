package moldau.cli.topic;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import moldau.client.Event;
import moldau.client.Received;
import moldau.wire.batch.Header;

/// A 64-bit hash by which a resumed import recognizes its records in the topic. It combines CRC32 and CRC32C, which
/// have different polynomials and are hardware-accelerated. Journals store these hashes, so they must not change.
///
/// An instance is for one thread.
final class RecordHash {
    private static final int GATHERED_BYTES_MAX = 4 << 10;

    private final CRC32 high = new CRC32();
    private final CRC32C low = new CRC32C();
    /// Small parts are gathered, because each call of a checksum has a fixed cost.
    private final ByteBuffer gathered = ByteBuffer.allocate(GATHERED_BYTES_MAX);

    long ofKeyAndValue(Event event) {
        return ofContent(event.key(), event.value(), List.of());
    }

    /// @param withTime false if the topic may replace the record's timestamp
    long of(Event event, boolean withTime) {
        return placed(ofContent(event.key(), event.value(), event.headers()),
                withTime ? event.timestampMs() : Event.NOW, event.partition());
    }

    /// A record in a topic does not show whether its input has named its time and its partition, or has left them to
    /// the producer. These are the hashes of all four cases, with the most exact one first.
    List<Long> possibleFor(Received record) {
        long content = ofContent(record.key(), record.value(), record.headers());
        return List.of(placed(content, record.timestampMs(), record.partition()),
                placed(content, record.timestampMs(), Event.ANY), placed(content, Event.NOW, record.partition()),
                placed(content, Event.NOW, Event.ANY));
    }

    /// As [#possibleFor], for a record whose input must have named its partition.
    List<Long> withPartition(Received record) {
        long content = ofContent(record.key(), record.value(), record.headers());
        return List.of(placed(content, record.timestampMs(), record.partition()),
                placed(content, Event.NOW, record.partition()));
    }

    /// Folds one more number into a running hash.
    static long with(long digest, long next) {
        return Long.rotateLeft(digest * 0x9e3779b97f4a7c15L, Integer.SIZE - 1) + next;
    }

    private static long placed(long content, long timestampMs, int partition) {
        return with(with(content, timestampMs), partition);
    }

    private long ofContent(byte[] key, byte[] value, List<Header> headers) {
        high.reset();
        low.reset();
        add(key);
        add(value);
        for (Header each : headers) {
            add(each.key().getBytes(StandardCharsets.UTF_8));
            add(each.valueBytes());
        }
        digestGathered();
        return high.getValue() << Integer.SIZE | low.getValue();
    }

    private void add(byte[] part) {
        if (gathered.remaining() < Integer.BYTES) digestGathered();
        gathered.putInt(part == null ? -1 : part.length);
        if (part == null) return;
        if (part.length <= gathered.remaining()) {
            gathered.put(part);
        } else {
            digestGathered();
            digest(part, part.length);
        }
    }

    private void digestGathered() {
        digest(gathered.array(), gathered.position());
        gathered.clear();
    }

    private void digest(byte[] bytes, int size) {
        high.update(bytes, 0, size);
        low.update(bytes, 0, size);
    }
}
