package moldau.trials.past;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32;
import java.util.zip.GZIPOutputStream;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Codec;

/// Writes the message formats 0 and 1, as [Batch] draws them. Nodes only read these.
public final class OldMessages {
    private static final int HEADER_BYTES_MAX = 34;

    private OldMessages() {}

    public static ByteBuffer plain(int magic, PastRecord record) {
        return message(magic, Codec.NONE, record);
    }

    /// Returns one message whose value holds all the records. It has the offset of the last.
    public static ByteBuffer compressed(int magic, List<PastRecord> records) {
        // The inner offsets are absolute in format 0, and relative in format 1.
        long base = magic == 0 ? 0 : records.getFirst().offset();
        var packed = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(packed)) {
            for (PastRecord each : records) {
                ByteBuffer inner = plain(magic, each).putLong(0, each.offset() - base);
                gzip.write(inner.array(), 0, inner.limit());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        PastRecord last = records.getLast();
        var wrapper = new PastRecord(last.offset(), last.timestampMs(), null, packed.toByteArray());
        return message(magic, Codec.GZIP, wrapper);
    }

    private static ByteBuffer message(int magic, Codec codec, PastRecord record) {
        var out = ByteBuffer.allocate(HEADER_BYTES_MAX + length(record.key()) + length(record.value()));
        int checkedFrom = Batch.LENGTH_END + Integer.BYTES;
        out.putLong(record.offset()).position(checkedFrom).put((byte) magic).put((byte) codec.id());
        if (magic == 1) out.putLong(record.timestampMs());
        put(record.key(), out);
        put(record.value(), out);
        var crc = new CRC32();
        crc.update(out.array(), checkedFrom, out.position() - checkedFrom);
        return out.flip().putInt(Long.BYTES, out.limit() - Batch.LENGTH_END)
                .putInt(Batch.LENGTH_END, (int) crc.getValue());
    }

    private static int length(byte[] field) {
        return field == null ? 0 : field.length;
    }

    private static void put(byte[] field, ByteBuffer out) {
        if (field == null) out.putInt(-1);
        else out.putInt(field.length).put(field);
    }
}
