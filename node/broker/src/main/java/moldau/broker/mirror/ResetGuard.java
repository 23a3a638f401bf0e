package moldau.broker.mirror;

import java.nio.ByteBuffer;
import java.util.Set;
import moldau.log.Log;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Batches;
import moldau.wire.batch.ProducerReset;

/// Finds a [ProducerReset] of the source that would make the records of an open transaction look committed.
///
/// The source has aborted its open transactions before the reset. Compaction removes those markers in time, but it
/// keeps the reset, so a mirror that is late gets only the reset.
final class ResetGuard {
    private ResetGuard() {}

    /// Whether a transaction that has records would be open at a reset, if `records` were appended to `log`.
    static boolean exposesRecords(Log log, ByteBuffer records) {
        Set<Long> open = log.producers().withOpenRecordsFrom(log.earliestOffset());
        for (Batches batches = new Batches().over(records); batches.next(); ) {
            Batch batch = batches.batch();
            if (batch.lastOffset() < log.endOffset()) continue;
            if (ProducerReset.is(batch) && !open.isEmpty()) return true;
            // A batch that compaction has emptied neither begins nor ends a transaction.
            if (!batch.isTransactional() || batch.recordCount() == 0) continue;
            if (batch.isControl()) open.remove(batch.producerId());
            else open.add(batch.producerId());
        }
        return false;
    }
}
