package moldau.log;

import java.nio.ByteBuffer;
import java.util.function.IntPredicate;
import java.util.zip.CRC32C;
import moldau.base.Disk;
import moldau.wire.batch.Batch;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Head;

/// Finds the next intact batch after corrupt bytes in a segment, where a damaged length no longer says where that batch
/// begins. Blocks.
///
/// A record's value may look like a batch. So a position counts only if an unbroken chain of batches leads from there
/// to the limit.
final class GoodAgain {
    private static final int WINDOW_BYTES = 64 << 10;
    private static final int AT_LENGTH = 8;
    private static final int AT_MAGIC = 16;
    private static final int AT_CRC = 17;
    private static final int CRC_START = 21;
    /// The result if no intact batch follows.
    static final int NOWHERE = -1;

    private final Disk.File file;
    private final int limit;
    private final BatchScan scan = new BatchScan(WINDOW_BYTES);

    /// A further condition that a batch with a valid checksum must meet.
    interface Fits {
        boolean fits(Batch batch);
    }

    /// @param limit where the segment's batches end
    GoodAgain(Disk.File file, int limit) {
        this.file = file;
        this.limit = limit;
    }

    /// Finds the first position after `damaged` at which intact batches begin.
    ///
    /// @return [#NOWHERE] if there is none
    int behind(int damaged, Fits fits) {
        return find(damaged, position -> isGood(position, fits));
    }

    /// As [#behind], for a file that may have more damage or a torn end, so that only `fits` can tell a real batch.
    int nextIntact(int damaged, Fits fits) {
        return find(damaged, position ->
            scan.over(file, position, limit, WINDOW_BYTES).next() && scan.isIntact() && fits.fits(scan.batch()));
    }

    private int find(int damaged, IntPredicate beginsAt) {
        ByteBuffer window = ByteBuffer.allocate(WINDOW_BYTES);
        int from = damaged + 1;
        while (limit - from >= Batch.HEADER_SIZE) {
            window.clear().limit(Math.min(window.capacity(), limit - from));
            int read = file.read(from, window);
            int last = read - Batch.HEADER_SIZE;
            for (int at = 0; at <= last; at++) {
                int position = from + at;
                boolean isFound = mayBegin(window, at, limit - position) && beginsAt.test(position);
                if (isFound) return position;
            }
            if (last < 0) return NOWHERE;
            from += last + 1;
        }
        return NOWHERE;
    }

    private static boolean mayBegin(ByteBuffer window, int at, int bytesMax) {
        if (window.get(at + AT_MAGIC) != Batch.MAGIC) return false;
        int size = window.getInt(at + AT_LENGTH) + Batch.LENGTH_END;
        return size >= Batch.HEADER_SIZE && size <= bytesMax;
    }

    private boolean isGood(int position, Fits fits) {
        scan.over(file, position, limit, WINDOW_BYTES);
        if (!scan.next() || !fits.fits(scan.batch()) || !scan.isIntact()) return false;
        while (scan.next());
        return scan.isAtEnd();
    }

    /// Returns the header of an empty batch that spans the bytes `[from, to)`, whose records were deleted, so that a
    /// scan of the segment skips them. Only the header has to be written.
    ///
    /// @return null if the range cannot hold such a batch
    static ByteBuffer blank(Disk.File file, int from, int to, long offset, long endOffset) {
        boolean fits = to - from >= Batch.HEADER_SIZE && endOffset - offset <= Integer.MAX_VALUE;
        if (!fits) return null;
        BatchBuilder builder = new BatchBuilder();
        Head head = Head.DEFAULT.withBaseOffset(offset);
        ByteBuffer header = builder.begin(offset).build(head, endOffset - 1);
        header.putInt(AT_LENGTH, to - from - Batch.LENGTH_END);
        CRC32C crc = new CRC32C();
        crc.update(header.slice(CRC_START, Batch.HEADER_SIZE - CRC_START));
        ByteBuffer window = ByteBuffer.allocate(WINDOW_BYTES);
        int read;
        for (int at = from + Batch.HEADER_SIZE; at < to; at += read) {
            window.clear().limit(Math.min(window.capacity(), to - at));
            read = file.read(at, window);
            if (read == 0) return null;
            crc.update(window.flip());
        }
        return header.putInt(AT_CRC, (int) crc.getValue());
    }
}
