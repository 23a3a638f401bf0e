package moldau.state.share;

import java.util.ArrayList;
import java.util.List;

/// One member takes records of one share partition, lowest offsets first. Whoever has the log reads from
/// [#nextOffset] and shows its batches one by one, until there is no next offset or no more log.
public final class Acquisition {
    private final SharePartition partition;
    private final DeliveryRules rules;
    private final Demand demand;
    private final long nowMs;
    private final long untilMs;
    private final List<StateBatch> acquired = new ArrayList<>();
    private long cursor;
    private long count;
    /// What is handed out for the first time and may still grow.
    private OffsetRun lot;
    /// Once suspects are taken, nothing else is: how often they have come back, and how many more may go.
    private int suspectDeliveries;
    private long suspectsLeft;
    private boolean isOver;

    /// @param recordsMax how many records the member wants
    /// @param isExact whether that is a limit; if not, the batch that reaches it is taken whole
    /// @param lotSize new records are handed out in lots of about so many
    public record Demand(String member, long recordsMax, boolean isExact, int lotSize) {}

    public Acquisition(SharePartition partition, DeliveryRules rules, Demand demand, long nowMs) {
        this.partition = partition;
        this.rules = rules;
        this.demand = demand;
        this.nowMs = nowMs;
        this.untilMs = nowMs + rules.lockMs();
        this.cursor = partition.start();
    }

    /// @return [SharePartition#NOTHING] if the member gets no more
    public long nextOffset() {
        return isOver || count >= demand.recordsMax() ? SharePartition.NOTHING : partition.nextOffset(cursor, rules);
    }

    /// The log's next batch is one that nobody is to get.
    public void pass(long last) {
        // What lies before the next offset may be records that wait.
        long next = nextOffset();
        if (next != SharePartition.NOTHING) partition.skip(next, last);
        cursor = Math.max(cursor, last + 1);
        lot = null;
    }

    /// The log's next batch that reaches [#nextOffset] has these offsets.
    ///
    /// @param records of it from that offset on, if [Scheduling#readsRecords]
    /// @return whether the member gets any of them
    public boolean offer(long first, long last, List<RecordTraits> records) {
        long next = nextOffset();
        assert next != SharePartition.NOTHING && next <= last : next + ", " + last;
        cursor = next;
        if (first > next) pass(first - 1);
        if (rules.scheduling().readsRecords()) partition.schedule(cursor, last, records, rules, nowMs);
        long before = count;
        while (!isOver && wanted() > 0) {
            long from = partition.nextOffset(cursor, rules);
            if (from == SharePartition.NOTHING || from > last) break;
            if (from < partition.end()) takeAgain(partition.runFrom(from), last);
            else takeNew(last);
        }
        cursor = Math.max(cursor, Math.min(last + 1, partition.end()));
        return count > before;
    }

    /// The log's next batch is the marker of a transaction. The member gets it, as from Kafka, and calls it a gap. One
    /// that comes back is passed over, so none reaches the limit of deliveries and becomes a dead letter.
    ///
    /// @return whether the member gets it
    public boolean offerMarker(long offset) {
        if (offset >= partition.end() && !rules.scheduling().readsRecords()) return offer(offset, offset, List.of());
        pass(offset);
        return false;
    }

    private long wanted() {
        return demand.isExact() ? demand.recordsMax() - count : Integer.MAX_VALUE;
    }

    private void takeAgain(OffsetRun run, long last) {
        long atOnce = rules.suspectsAtOnce(run.deliveries, run.lotSize);
        if (count == 0 && atOnce > 0) {
            suspectDeliveries = run.deliveries;
            suspectsLeft = atOnce;
        } else if (suspectsLeft > 0 ? run.deliveries != suspectDeliveries : atOnce > 0) {
            isOver = true;
            return;
        }
        long size = suspectsLeft > 0 ? Math.min(suspectsLeft, wanted()) : wanted();
        partition.cutAt(Math.min(last + 1, run.first + size));
        run.deliveries++;
        partition.lock(run, demand.member(), untilMs);
        StateBatch.append(acquired, run.batch());
        count += run.size();
        cursor = run.last + 1;
        if (suspectsLeft > 0) {
            suspectsLeft -= run.size();
            isOver = suspectsLeft == 0;
        }
    }

    private void takeNew(long batchLast) {
        if (suspectDeliveries > 0) {
            isOver = true;
            return;
        }
        long first = partition.end();
        long last = demand.isExact()
                ? Math.min(batchLast, first + Math.min(wanted(), partition.room(rules)) - 1)
                : batchLast;
        if (lot != null && (demand.isExact() || lot.size() < demand.lotSize())) {
            partition.prolong(lot, last);
            acquired.removeLast();
        } else {
            lot = partition.extend(last, DeliveryState.ACQUIRED, 1);
            partition.lock(lot, demand.member(), untilMs);
        }
        acquired.add(lot.batch());
        count += last - first + 1;
        cursor = last + 1;
    }

    /// What the member has got, ascending.
    public List<StateBatch> acquired() {
        return acquired;
    }

    /// How many offsets that is.
    public long count() {
        return count;
    }
}
