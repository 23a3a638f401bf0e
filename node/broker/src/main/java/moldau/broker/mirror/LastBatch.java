package moldau.broker.mirror;

import java.nio.ByteBuffer;
import moldau.base.Disk;
import moldau.log.Log;
import moldau.wire.batch.Batch;

/// Compares the last batch of a copy with the source's. Without topic ids, nothing else tells a topic that was created
/// again, or truncated, from the one that was copied.
final class LastBatch {
    private LastBatch() {}

    /// Whether `log` has a batch on this disk.
    static boolean exists(Log log) {
        return log.endOffset() > log.startOffset();
    }

    /// @param theirs the first batch that the source returns for the last offset of `log`
    static boolean matches(Log log, Batch theirs) {
        Disk.Slice slice = log.read(log.endOffset() - 1, 0, true, log.endOffset());
        if (slice == null) return true;
        try {
            ByteBuffer bytes = ByteBuffer.allocate(slice.bytes());
            slice.file().read(slice.position(), bytes);
            return isSame(new Batch().wrap(bytes.flip()), theirs, log.settings().compacts());
        } finally {
            slice.release();
        }
    }

    /// Either cluster may have compacted the batch, which keeps its offsets and its producer, or removes it.
    static boolean isSame(Batch ours, Batch theirs, boolean isCompacted) {
        if (ours.lastOffset() == theirs.lastOffset() && ours.crc() == theirs.crc()) return true;
        if (!isCompacted) return false;
        if (ours.isLegacy() || theirs.isLegacy() || theirs.baseOffset() > ours.lastOffset()) return true;
        return ours.lastOffset() == theirs.lastOffset() && (isCleaned(ours) || isCleaned(theirs));
    }

    private static boolean isCleaned(Batch batch) {
        return batch.hasDeleteHorizon() || batch.recordCount() <= batch.lastOffsetDelta();
    }
}
