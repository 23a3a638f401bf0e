package moldau.trials.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntToLongFunction;

/// What was written in transactions, and how they ended. Readers of committed records see nothing of one that nobody
/// asked to commit (I36), and all of one that is committed (I35), but for what was deleted or has a successor (I8).
///
/// A transaction whose commit got no answer may have ended either way: it counts as committed once a record of it is
/// seen, and then no reader may have passed over another.
final class TransactionLedger {
    private final Verdict verdict;
    private final Reached reached;
    /// By partition, the furthest that the start of any replica's log has come.
    private final IntToLongFunction starts;
    private final List<Entry> entries = new ArrayList<>();
    /// By partition and offset.
    private final Map<Integer, TreeMap<Long, Entry>> acknowledged = new HashMap<>();
    /// Of each key the highest offset at which a committed record may stand.
    private final Map<Place, Long> successors = new HashMap<>();
    /// By partition, behind the last record that its writer knows to be committed.
    private final Map<Integer, Long> committedEnds = new HashMap<>();
    private int transactions;

    private record Place(int partition, int key) {}

    /// One transaction, from its first record on.
    static final class Deal {
        private final int number;
        private final List<Entry> entries = new ArrayList<>();
        private boolean mayCommit;
        private boolean isCommitted;
        /// Who passed over which of its records; null if nobody did.
        private String missed;

        private Deal(int number) {
            this.number = number;
        }

        @Override
        public String toString() {
            return "transaction " + number;
        }
    }

    private static final class Entry {
        private final Deal deal;
        private final Place place;
        private long offset = -1;

        private Entry(Deal deal, Place place) {
            this.deal = deal;
            this.place = place;
        }
    }

    TransactionLedger(Verdict verdict, Reached reached, IntToLongFunction starts) {
        this.verdict = verdict;
        this.reached = reached;
        this.starts = starts;
    }

    Deal begin() {
        return new Deal(transactions++);
    }

    /// @return the record's number
    long sending(Deal deal, int partition, int key) {
        var entry = new Entry(deal, new Place(partition, key));
        deal.entries.add(entry);
        entries.add(entry);
        return entries.size() - 1;
    }

    void acknowledged(long record, long offset) {
        Entry entry = entries.get((int) record);
        entry.offset = offset;
        acknowledged.computeIfAbsent(entry.place.partition(), _ -> new TreeMap<>()).put(offset, entry);
    }

    /// Its writer is about to ask for the commit, and has heard of all its records.
    void committing(Deal deal) {
        deal.mayCommit = true;
        for (Entry each : deal.entries) successors.merge(each.place, each.offset, Math::max);
    }

    /// Its writer heard that it is committed.
    void committed(Deal deal) {
        for (Entry each : deal.entries) committedEnds.merge(each.place.partition(), each.offset + 1, Math::max);
        reached.saw("a transaction was committed");
        isCommitted(deal);
    }

    private void isCommitted(Deal deal) {
        deal.isCommitted = true;
        if (deal.missed != null) verdict.broken("I35", deal + " is committed, and " + deal.missed);
    }

    long committedEnd(int partition) {
        return committedEnds.getOrDefault(partition, 0L);
    }

    /// Behind the last record that was acknowledged, whatever became of it.
    long acknowledgedEnd(int partition) {
        TreeMap<Long, Entry> all = acknowledged.get(partition);
        return all == null ? 0 : all.lastKey() + 1;
    }

    /// A reader of committed records got one.
    void seen(int partition, long offset, long record, String who) {
        String what = who + " read record " + record + " at offset " + offset + " of partition " + partition;
        boolean isOurs = record >= 0 && record < entries.size();
        if (!verdict.check(isOurs, "I36", what + ", which nobody sent")) return;
        Entry entry = entries.get((int) record);
        if (!verdict.check(entry.deal.mayCommit, "I36", what + ", of " + entry.deal + ", which is open or aborted")) {
            return;
        }
        verdict.check(entry.offset == offset && entry.place.partition() == partition, "I35",
                what + ", which was acknowledged at " + entry.offset + " of " + entry.place.partition());
        isCommitted(entry.deal);
    }

    /// A reader of committed records got nothing of `[from, to)`.
    void passedOver(int partition, long from, long to, String who) {
        long first = Math.max(from, starts.applyAsLong(partition));
        TreeMap<Long, Entry> all = acknowledged.get(partition);
        if (all == null || first >= to) return;
        for (Entry each : all.subMap(first, to).values()) {
            if (successors.getOrDefault(each.place, -1L) > each.offset) continue;
            each.deal.missed = who + " passed over its record at offset " + each.offset + " of partition " + partition
                    + ", the last of its key";
            if (each.deal.isCommitted) isCommitted(each.deal);
        }
    }
}
