package moldau.log;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import moldau.base.fault.Malformed;
import moldau.wire.batch.Batch;
import moldau.wire.batch.ControlType;
import moldau.wire.batch.EndMarker;
import moldau.wire.batch.Records;

/// While a cleaner walks a log: which batches belong to aborted transactions, and which markers
/// have no data left that they would be needed for.
final class CleanedTransactions {
    private final PriorityQueue<AbortedTransaction> ahead =
        new PriorityQueue<>(Comparator.comparingLong(AbortedTransaction::firstOffset));
    /// By producer: the aborted transaction it is in.
    private final Map<Long, AbortedTransaction> aborted = new HashMap<>();
    /// Producers that had a batch of a transaction in this walk, since their last marker.
    private final Set<Long> withData = new HashSet<>();
    private final List<AbortedTransaction> kept = new ArrayList<>();
    private final Records records = Records.withinHeap();
    /// The producers that had a marker in this walk; null if it began at the start of the log.
    private Set<Long> marked;

    CleanedTransactions(List<AbortedTransaction> all) {
        ahead.addAll(all);
    }

    /// The walk begins within the log, so each producer's first marker may have data that the walk has not seen.
    void beginsMidway() {
        marked = new HashSet<>();
    }

    /// Whether the records of `batch` may go whatever their keys: data of an aborted transaction,
    /// or a marker without data. Batches come in order.
    boolean mayDiscard(Batch batch) {
        if (!batch.hasProducerId()) return false;
        reach(batch);
        if (batch.isControl()) return mayDiscardMarker(batch);
        if (!batch.isTransactional()) return false;
        // A bare header counts: for an Apache Kafka that copies it, it begins a transaction that only the marker ends.
        withData.add(batch.producerId());
        AbortedTransaction in = aborted.get(batch.producerId());
        return in != null && batch.baseOffset() <= in.lastOffset();
    }

    /// `batch` stays as it is, and so does the entry of a transaction that it aborts.
    void keep(Batch batch) {
        if (!batch.hasProducerId() || !batch.isControl()) return;
        reach(batch);
        AbortedTransaction ended = endedBy(batch);
        if (ended != null) kept.add(ended);
    }

    private void reach(Batch batch) {
        while (!ahead.isEmpty() && ahead.peek().firstOffset() <= batch.lastOffset()) {
            AbortedTransaction begun = ahead.poll();
            aborted.put(begun.producerId(), begun);
        }
    }

    /// @return null if the marker aborts nothing
    private AbortedTransaction endedBy(Batch marker) {
        AbortedTransaction in = aborted.get(marker.producerId());
        return in != null && in.lastOffset() == marker.lastOffset() ? aborted.remove(marker.producerId()) : null;
    }

    private boolean mayDiscardMarker(Batch batch) {
        if (marker(batch) == null) return batch.recordCount() == 0;
        AbortedTransaction ended = endedBy(batch);
        boolean hadData = withData.remove(batch.producerId());
        if (marked != null) hadData |= marked.add(batch.producerId());
        // Readers may be anywhere in what is being replaced: the entry stays as long as there was data.
        if (ended != null && hadData) kept.add(ended);
        return !hadData;
    }

    private EndMarker marker(Batch batch) {
        try {
            if (!records.over(batch).next()) return null;
            ControlType type = ControlType.of(records.key());
            return type.isEndMarker() ? EndMarker.of(type, records.value()) : null;
        } catch (Malformed _) {
            return null;
        }
    }

    /// Entries for the index of the segment just finished; forgets them.
    List<AbortedTransaction> takeKept() {
        List<AbortedTransaction> taken = List.copyOf(kept);
        kept.clear();
        return taken;
    }
}
