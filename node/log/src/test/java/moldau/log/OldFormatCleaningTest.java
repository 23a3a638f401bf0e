package moldau.log;

import static moldau.log.Written.NOW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32;
import java.util.zip.GZIPOutputStream;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Batches;
import moldau.wire.batch.Records;
import org.junit.jupiter.api.Test;

/// Logs begun before Kafka 0.11 are compacted by the same rules: what was deleted does not come
/// back.
final class OldFormatCleaningTest {
    private static final long DELAY = 1000;
    private static final int GZIP = 1;
    private static final LogSettings COMPACTED = Written.SMALL.withCleanup(false, true)
        .withCompaction(new LogSettings.Compaction(0.01, 0, Long.MAX_VALUE, DELAY));

    private final Log log = Written.create(Written.disk(), COMPACTED);

    /// A message of magic 1, as drawn in [Batch].
    private static ByteBuffer message(long offset, int codec, byte[] key, byte[] value) {
        int size = 34 + (key == null ? 0 : key.length) + (value == null ? 0 : value.length);
        ByteBuffer message = ByteBuffer.allocate(size).putLong(offset).putInt(size - 12).putInt(0);
        message.put((byte) 1).put((byte) codec).putLong(1000);
        for (byte[] field : new byte[][] {key, value}) {
            message.putInt(field == null ? -1 : field.length);
            if (field != null) message.put(field);
        }
        CRC32 crc = new CRC32();
        crc.update(message.array(), 16, size - 16);
        return message.putInt(12, (int) crc.getValue()).flip();
    }

    /// `a=1` is a record, `a` a tombstone.
    private static ByteBuffer message(long offset, String pair) {
        String[] parts = pair.split("=");
        byte[] value = parts.length == 1 ? null : parts[1].getBytes(StandardCharsets.UTF_8);
        return message(offset, 0, parts[0].getBytes(StandardCharsets.UTF_8), value);
    }

    private void put(ByteBuffer message) {
        assertInstanceOf(Appended.At.class, log.appendAsFollower(message, 9, NOW));
        log.write();
        log.highWatermark(log.endOffset());
    }

    private void packed(String... pairs) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(bytes)) {
            for (int i = 0; i < pairs.length; i++) gzip.write(message(i, pairs[i]).array());
        }
        // It has the offset of its last message, and follows what is there.
        put(message(log.endOffset() + pairs.length - 1, GZIP, null, bytes.toByteArray()));
    }

    private void clean(long nowMs) {
        log.roll(NOW);
        Cleaning cleaning = log.cleaning(new Cleaning.Limits(1000, 1 << 20), nowMs);
        cleaning.run();
        log.cleaned(cleaning).run();
        log.checkInvariants();
    }

    private List<String> content() {
        List<String> content = new ArrayList<>();
        Records records = new Records();
        long offset = 0;
        while (offset < log.endOffset()) {
            Batches batches = new Batches().over(
                Written.bytes(log.read(offset, 1 << 20, true, log.endOffset())));
            while (batches.next()) {
                Batch batch = batches.batch();
                records.over(batch);
                while (records.next()) {
                    String key = StandardCharsets.UTF_8.decode(records.key()).toString();
                    String value = records.hasValue()
                        ? "=" + StandardCharsets.UTF_8.decode(records.value()) : "";
                    content.add(records.offset() + ":" + key + value);
                }
                offset = batch.nextOffset();
            }
        }
        return content;
    }

    @Test
    void aDeletedKeyIsGoneForGood() throws IOException {
        put(message(0, "a=1"));
        put(message(1, "b=1"));
        packed("c=1", "a=2", "d=1");
        put(message(5, "a"));
        put(message(6, "c"));

        clean(NOW);
        assertEquals(List.of("1:b=1", "4:d=1", "5:a", "6:c"), content());

        put(message(7, "e=1"));
        clean(NOW + DELAY);
        assertEquals(List.of("1:b=1", "4:d=1", "7:e=1"), content());
    }

    @Test
    void whatStaysWholeStaysAsItIs() throws IOException {
        packed("a=1", "b=1");
        put(message(2, "c=1"));
        long before = log.sizeBytes();

        clean(NOW);

        assertEquals(List.of("0:a=1", "1:b=1", "2:c=1"), content());
        assertEquals(before, log.sizeBytes());
    }
}
