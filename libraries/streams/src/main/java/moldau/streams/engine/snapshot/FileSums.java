package moldau.streams.engine.snapshot;

import java.io.EOFException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.util.zip.CRC32C;

/// Checksums the already transferred prefix of a file, so that sender and receiver can agree on where to resume.
final class FileSums {
    private static final int SILENCE_MS = 60_000;
    /// The read rate of the slowest disk that timeouts allow for.
    private static final long BYTES_PER_MS = 10_000;

    private FileSums() {}

    /// Returns the checksum of a file's first bytes, and leaves the file positioned after them.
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

    /// Returns the socket timeout for a peer that may have to read this many bytes from disk before it responds.
    static int silenceMs(long bytes) {
        return (int) Math.min(Integer.MAX_VALUE, SILENCE_MS + bytes / BYTES_PER_MS);
    }
}
