package moldau.broker.share;

import java.nio.ByteBuffer;
import java.util.List;
import moldau.log.AbortedTransaction;
import moldau.wire.batch.Batches;

/// Batches in a row, of which the last may be cut off.
///
/// @param aborted the transactions that reach into them, if the group reads only committed records
record LogPiece(ByteBuffer bytes, List<AbortedTransaction> aborted) {
    /// The last offset of the last whole batch; -1 if there is none.
    long lastOffset() {
        long last = -1;
        for (var batches = new Batches().over(bytes); batches.next(); ) last = batches.batch().lastOffset();
        return last;
    }
}
