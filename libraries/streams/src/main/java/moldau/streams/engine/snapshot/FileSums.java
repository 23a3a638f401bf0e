package moldau.streams.engine.snapshot;

import java.io.EOFException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.util.zip.CRC32C;

/// The checksum of what one side has of a file already, by which both agree on where to go on.
final class FileSums {
    private static final int SILENCE_MS = 60_000;
    /// Of the slowest disk that is waited for.
    private static final long BYTES_PER_MS = 10_000;

    private FileSums() {}

    /// Reads the first bytes of a file, and leaves it there.
    static CRC32C of(RandomAccessFile file, long bytes, byte[] buffer) throws IOException {
        CRC32C sum = new CRC32C();
        file.seek(0);
        for (long left = bytes; left > 0; ) {
            int count = file.read(buffer, 0, (int) Math.min(buffer.length, left));
            if (count < 0) throw new EOFException("a file has become shorter");
            sum.update(buffer, 0, count);
            left -= count;
        }
        return sum;
    }

    /// How long the other side may say nothing, if it may be reading so much.
    static int silenceMs(long bytes) {
        return (int) Math.min(Integer.MAX_VALUE, SILENCE_MS + bytes / BYTES_PER_MS);
    }
}
