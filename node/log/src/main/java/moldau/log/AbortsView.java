package moldau.log;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import moldau.base.Disk;

/// The aborted transactions that overlap `[offset, upTo)`: captured on the log's loop, and read off it.
final class AbortsView implements Supplier<List<AbortedTransaction>> {
    private final Disk disk;
    private final List<TxnIndex> indexes = new ArrayList<>();
    private final long offset;
    private final long upTo;

    /// Looks at the segments from index `first` to before `end`.
    AbortsView(Log log, int first, int end, long offset, long upTo) {
        this.disk = log.durable().lease();
        this.offset = offset;
        this.upTo = upTo;
        for (int i = first; i < end; i++) {
            if (log.segments.get(i).txnIndex instanceof TxnIndex index) indexes.add(index.view());
        }
    }

    /// Blocks.
    ///
    /// @throws DiskFault of kind ROTTEN if an index is corrupt, or MISSING if the log has cut or removed one meanwhile
    @Override
    public List<AbortedTransaction> get() {
        var found = new ArrayList<AbortedTransaction>();
        var bench = new Workbench(disk, 1);
        try {
            for (TxnIndex each : indexes) if (each.collect(bench, offset, upTo, Integer.MAX_VALUE, found)) break;
            return found;
        } finally {
            bench.close();
        }
    }
}
