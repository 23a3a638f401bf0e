package moldau.replay;

import java.util.zip.Deflater;
import moldau.client.Received;

/// The codec with which a replay writes. A large record may have fitted into its topic only because its producer
/// compressed it. Each codec is used only if those before it do not suffice, because not every client reads zstd.
enum ReplayCompression {
    NONE, GZIP, ZSTD;

    /// Covers the batch's header and the [ReplayMark].
    private static final int FRAME_BYTES = 400;

    /// Returns this codec, or a later one if the record needs it.
    ReplayCompression fitting(Received record, int batchBytesMax) {
        long bytes = ReplayRecord.heapBytes(record) + FRAME_BYTES;
        if (this == ZSTD || bytes <= batchBytesMax || record.value() == null) return this;
        long deflated = deflatedBytes(record.value());
        if (deflated >= record.value().length) return this;
        return bytes - record.value().length + deflated <= batchBytesMax ? GZIP : ZSTD;
    }

    private static long deflatedBytes(byte[] value) {
        try (var deflater = new Deflater()) {
            deflater.setInput(value);
            deflater.finish();
            byte[] discarded = new byte[8 << 10];
            while (!deflater.finished()) deflater.deflate(discarded);
            return deflater.getBytesWritten();
        }
    }
}
