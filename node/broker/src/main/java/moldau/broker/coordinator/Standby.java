package moldau.broker.coordinator;

import moldau.base.MemoryShare;
import moldau.log.Log;
import moldau.state.Machine;
import moldau.state.Runtime;

/// A coordinator's state on a follower: the result of replaying its log up to [#nextOffset]. It has only records below
/// the high watermark, so the truncation after an ordinary leader change does not affect it.
final class Standby<R, M extends Machine<R>> {
    private final Log log;
    private final M machine;
    private final Runtime<R> runtime;
    private final MemoryShare memory;
    private final HeapEstimate heap = new HeapEstimate();
    private final long logStartOffset;
    private final int committedTruncations;
    private final int purgeCount;
    private final long purgeEndOffset;
    private long nextOffset;
    private long chargedBytes;

    /// @param machine has no state yet
    Standby(Log log, M machine, MemoryShare memory) {
        this.log = log;
        this.machine = machine;
        this.runtime = Runtime.forReplay(machine);
        this.memory = memory;
        this.logStartOffset = log.startOffset();
        this.committedTruncations = log.committedTruncations();
        this.purgeCount = log.purges().count();
        this.purgeEndOffset = log.purges().endOffset();
        this.nextOffset = logStartOffset;
    }

    M machine() {
        return machine;
    }

    long nextOffset() {
        return nextOffset;
    }

    /// Whether replaying the rest of `current` gives the same state as replaying all of it. That is no longer so when
    /// replayed records were truncated or deleted, or when compaction has removed tombstones that are still to come.
    boolean canContinue(Log current) {
        boolean hasPurged = log.purges().count() != purgeCount || log.purges().endOffset() != purgeEndOffset;
        return current == log && log.startOffset() == logStartOffset
                && log.committedTruncations() == committedTruncations
                && !(hasPurged && log.purges().endOffset() > nextOffset);
    }

    /// Returns an empty piece that begins at [#nextOffset]. Only one may be read at a time.
    LogPiece<R> nextPiece(RecordFormat<R> format) {
        return new LogPiece<>(nextOffset, format, heap::add);
    }

    /// @return false if the state would not fit into the node's memory for standbys, and then nothing is replayed
    boolean replay(LogPiece<R> piece) {
        assert piece.nextOffset() > nextOffset : nextOffset;
        if (heap.bytes() - chargedBytes > memory.roomBytes()) return false;
        releaseMemory();
        chargedBytes = heap.bytes();
        memory.charge(chargedBytes);
        piece.replayInto(runtime);
        nextOffset = piece.nextOffset();
        return true;
    }

    void releaseMemory() {
        memory.release(chargedBytes);
        chargedBytes = 0;
    }
}
