package moldau.log.journal;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32C;

/// What one flush of the journal writes. A block begins at a multiple of [#PAGE_BYTES] and is padded to one, so that a
/// torn write cannot harm an earlier block.
///
/// ```text
///   block:  magic (4)   length of the entries (4)   their CRC-32C (4)   entries   zeros
///   entry:  key (8)     position in the segment (4)   length (4)   bytes
/// ```
public final class Block {
    public static final int PAGE_BYTES = 4096;
    static final int HEAD_BYTES = 12;
    static final int ENTRY_HEAD_BYTES = 16;
    /// "MJL" and the version of the format.
    private static final int MAGIC = 0x4d4a4c01;
    private static final int LENGTH_AT = 4;
    private static final int CRC_AT = 8;
    private static final byte[] ZEROS = new byte[PAGE_BYTES];

    /// Receives the entries of a journal's file.
    public interface Visitor {
        /// @param bytes a view of the file's buffer
        void entry(long key, int position, ByteBuffer bytes);
    }

    private Block() {}

    static int padded(int bytes) {
        return (bytes + PAGE_BYTES - 1) & -PAGE_BYTES;
    }

    /// Reads the entries' bytes from their segments, and leaves the block in `into`. Blocks.
    ///
    /// @return false if a segment lacks its bytes, because somebody has cut the file
    static boolean encode(List<Entry> entries, ByteBuffer into) {
        into.clear().position(HEAD_BYTES);
        for (Entry each : entries) {
            into.putLong(each.key.id()).putInt((int) each.bytes.position()).putInt(each.bytes.bytes());
            into.limit(into.position() + each.bytes.bytes());
            each.bytes.file().read(each.bytes.position(), into);
            if (into.hasRemaining()) return false;
            into.limit(into.capacity());
        }
        int end = into.position();
        int length = end - HEAD_BYTES;
        into.putInt(0, MAGIC).putInt(LENGTH_AT, length).putInt(CRC_AT, checksum(into.slice(HEAD_BYTES, length)));
        into.put(ZEROS, 0, padded(end) - end).flip();
        return true;
    }

    /// Tries every page for a block, because any of them may be torn, stale or lost.
    public static void decodeAll(ByteBuffer file, Visitor visitor) {
        int at = 0;
        while (at + HEAD_BYTES <= file.limit()) {
            ByteBuffer entries = entriesAt(file, at);
            at += entries == null ? PAGE_BYTES : padded(HEAD_BYTES + entries.remaining());
            if (entries != null) decode(entries, visitor);
        }
    }

    /// @return null if no intact block begins there
    private static ByteBuffer entriesAt(ByteBuffer file, int at) {
        int length = file.getInt(at + LENGTH_AT);
        if (file.getInt(at) != MAGIC || length < 0 || length > file.limit() - at - HEAD_BYTES) return null;
        ByteBuffer entries = file.slice(at + HEAD_BYTES, length);
        return checksum(entries.duplicate()) == file.getInt(at + CRC_AT) ? entries : null;
    }

    /// A record's value can look like a block, with a right checksum and any content.
    private static void decode(ByteBuffer entries, Visitor visitor) {
        while (entries.remaining() >= ENTRY_HEAD_BYTES) {
            long key = entries.getLong();
            int position = entries.getInt();
            int length = entries.getInt();
            if (position < 0 || length < 0 || length > entries.remaining()) return;
            visitor.entry(key, position, entries.slice(entries.position(), length));
            entries.position(entries.position() + length);
        }
    }

    private static int checksum(ByteBuffer bytes) {
        var crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }
}
