package moldau.log;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// What a segment held when it was closed, so that the next opening notices files that are missing or changed.
///
/// A seal is the name of an empty file, `moldau-seal-BASE-END-BYTES-CHECKSUM[-TIMESTAMP].deleted`. It needs no block on
/// a full disk and no fsync of its own: it is deleted before its segment changes, and a crash keeps the changes of a
/// directory in order. Apache Kafka changes segments without knowing of seals. The suffix makes
/// it delete all seals when it starts, so a seal that exists is never out of date.
///
/// @param end the base offset of the next segment; `base` for the active segment, whose size is not noted
/// @param bytes the size of the `.log` file, or [#LOST]
/// @param abortsChecksum as [TxnIndex#checksum]; a lost segment has its [#fullBytes] here
/// @param maxTimestampMs the largest timestamp in the segment; -1 if it has none, or it was not known
record Seal(long base, long end, int bytes, long abortsChecksum, long maxTimestampMs) {
    /// In place of the size, for a segment that is known to lack batches.
    static final int LOST = -1;

    private static final String PREFIX = "moldau-seal-";
    private static final String LOST_TEXT = "lost";
    private static final Pattern NAME = Pattern.compile(
        PREFIX + "(\\d+)-(\\d+)-(\\d+|" + LOST_TEXT + ")-(\\p{XDigit}+)(?:-(\\d+))?"
            + Pattern.quote(SegmentFiles.DELETED));

    /// @return null if `name` is not that of a seal
    static Seal parse(String name) {
        if (!name.startsWith(PREFIX)) return null;
        Matcher parts = NAME.matcher(name);
        if (!parts.matches()) return null;
        try {
            int bytes = parts.group(3).equals(LOST_TEXT) ? LOST : Integer.parseInt(parts.group(3));
            var seal = new Seal(Long.parseLong(parts.group(1)), Long.parseLong(parts.group(2)), bytes,
                Long.parseUnsignedLong(parts.group(4), 16),
                parts.group(5) == null ? -1 : Long.parseLong(parts.group(5)));
            return seal.name().equals(name) ? seal : null;
        } catch (NumberFormatException _) {
            return null;
        }
    }

    boolean isOfClosedSegment() {
        return end > base;
    }

    /// The size that the segment had when it was closed; 0 if that is not known.
    long fullBytes() {
        return bytes == LOST ? abortsChecksum : bytes;
    }

    String name() {
        return PREFIX + base + "-" + end + "-" + (bytes == LOST ? LOST_TEXT : bytes) + "-"
            + Long.toHexString(abortsChecksum) + (maxTimestampMs < 0 ? "" : "-" + maxTimestampMs)
            + SegmentFiles.DELETED;
    }
}
