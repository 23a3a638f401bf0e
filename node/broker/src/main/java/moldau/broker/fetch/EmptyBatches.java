package moldau.broker.fetch;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import moldau.base.fault.DiskFault;
import moldau.base.fault.Malformed;
import moldau.broker.partition.LogPiece;
import moldau.broker.partition.Partition;
import moldau.log.AbortedTransaction;
import moldau.log.BookkeepingSearch;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Batches;
import moldau.wire.batch.Bookkeeping;

/// Keeps a consumer from getting only batches without records while there are records behind them.
///
/// Compaction, the promotion of a mirror and a restore leave such batches. A client that takes its
/// next offset from the last record of a response would ask for the same batches for ever. So the response goes on
/// to the first batch that has records, also beyond the fetch's size, the segment and the tier. The empty batches are
/// left out only for the consumers of [BookkeepingFilter].
final class EmptyBatches {
    private static final int PIECE_BYTES = 16 << 10;
    /// The search ends after so many bytes of empty batches in a row, which is the default fetch size of most clients.
    static final int EMPTY_BYTES_MAX = 1 << 20;

    private final List<ByteBuffer> gathered = new ArrayList<>();
    private List<AbortedTransaction> aborted = List.of();
    private int bytes;
    private long next;
    private boolean hasRecords;

    private EmptyBatches(long from) {
        this.next = from;
    }

    /// Replaces the batches that were found for `asked` if none of them has a record.
    ///
    /// @param first whether the result may exceed `bytesMax`. If it may not and does, it is left for the next fetch
    static void extend(Partition partition, Asked asked, int bytesMax, boolean first, boolean committedOnly) {
        // This spares the consumers at the end of a log a read of the disk.
        boolean hasAllThereIs = asked.fetchOffset >= partition.log().activeBaseOffset()
                && asked.recordBytes() < bytesMax;
        if (hasAllThereIs) return;
        var search = new EmptyBatches(asked.fetchOffset);
        try {
            if (!beginsEmpty(partition, asked)) return;
            search.gather(partition, asked, committedOnly);
        } catch (Malformed _) {
            // Corruption is reported to the fetch that asks for its offset.
            return;
        } catch (DiskFault fault) {
            if (fault.kind() == DiskFault.Kind.ROTTEN) return;
            throw fault;
        }
        if (asked.awaitsTier || search.bytes <= asked.recordBytes()) return;
        asked.releaseRecords();
        if (search.bytes > bytesMax && !first) return;
        asked.heapRecords = search.joined();
        if (committedOnly) asked.aborted = search.aborted;
    }

    private static boolean beginsEmpty(Partition partition, Asked asked) {
        if (asked.heapRecords != null) return isEmpty(new Batch().wrap(asked.heapRecords));
        return BookkeepingSearch.isFirstIn(partition.log(), asked.fetchOffset, asked.records);
    }

    private static boolean isEmpty(Batch batch) {
        return Bookkeeping.is(batch);
    }

    private void gather(Partition partition, Asked asked, boolean committedOnly) {
        while (!hasRecords && next < partition.visibleEnd(committedOnly) && bytes < EMPTY_BYTES_MAX) {
            long from = next;
            LogPiece piece = LogPiece.read(partition, from, PIECE_BYTES, committedOnly);
            if (piece == null) {
                asked.awaitsTier = partition.isRemote(from);
                return;
            }
            take(piece);
            if (next <= from) throw new Malformed("no batch for offset " + from);
        }
    }

    private void take(LogPiece piece) {
        var batches = new Batches().over(piece.bytes());
        while (!hasRecords && batches.next()) {
            hasRecords = !isEmpty(batches.batch());
            next = batches.batch().nextOffset();
        }
        gathered.add(piece.bytes().duplicate().limit(batches.position()));
        bytes += gathered.getLast().remaining();
        // The earlier pieces have neither records nor markers, so their transactions do not matter.
        aborted = piece.aborted();
    }

    private ByteBuffer joined() {
        var all = ByteBuffer.allocate(bytes);
        gathered.forEach(all::put);
        return all.flip();
    }
}
