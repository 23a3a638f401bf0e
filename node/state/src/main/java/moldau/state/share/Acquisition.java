package moldau.state.share;

import static moldau.state.share.UpcomingRecords.Fate.NOT_INDEXED;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import moldau.state.Machine;

/// Acquires records of one share partition for one fetch, in offset order. The caller reads the log from [#nextOffset]
/// and offers its batches one by one, until there is no next offset or the log ends. It then calls [#takeUpcoming].
public final class Acquisition {
    /// A record that is due later is looked at again after so long, in case a clock was set meanwhile.
    static final long WAIT_MS_MAX = 3_600_000;
    /// A due record for whose key there is no memory is tried again after so long.
    private static final long NO_MEMORY_MS = 1_000;
    /// The most records that one fetch examines, so that it does not hold the event loop for too long.
    private static final int EXAMINED_MAX = 65_536;
    /// In place of a due time: the record has not been dealt with, and reading ends before it.
    private static final long STOP = Long.MIN_VALUE;

    private final SharePartition partition;
    private final Backlog backlog;
    private final DeliveryRules rules;
    private final Demand demand;
    private final long logEnd;
    private final long nowMs;
    private final long untilMs;
    private final List<StateBatch> acquired = new ArrayList<>();
    private final boolean skipsLog;
    private final boolean sweeps;
    private final long began;
    private final long frontierAtFirst;
    private long cursor;
    /// What [#ahead] has found, and where the cursor stood then.
    private long ahead;
    private long aheadOfCursor = SharePartition.NOTHING;
    private long count;
    private int examined;
    /// The number of offsets in the batch being offered, if its records are examined one by one.
    private long batchSize;
    /// The current run of first-time deliveries, which the following offsets may extend.
    private OffsetRun lot;
    /// A suspect is a record that has failed so often that it may be crashing consumers. A fetch that acquires suspects
    /// takes nothing else. These are their delivery count, and how many more it may take.
    private int suspectDeliveries;
    private long suspectsLeft;
    /// The record that could not go out together with those before it.
    private long refused = SharePartition.NOTHING;
    private boolean isOver;
    private boolean isAlone;
    private boolean hasUsedEntries;

    /// @param recordsMax how many records the member wants
    /// @param isExact whether that is a limit; if not, the batch that reaches it is taken whole
    /// @param lotSize new records are handed out in lots of about so many
    /// @param hasOthers whether the same fetch has got records of other partitions
    public record Demand(String member, long recordsMax, boolean isExact, int lotSize, boolean hasOthers) {
        public Demand(String member, long recordsMax, boolean isExact, int lotSize) {
            this(member, recordsMax, isExact, lotSize, false);
        }
    }

    /// @param logEnd the first offset that the group may not see yet
    public Acquisition(SharePartition partition, DeliveryRules rules, Demand demand, long logEnd, long nowMs) {
        this.partition = partition;
        this.backlog = partition.backlog(rules, nowMs);
        this.rules = rules;
        this.demand = demand;
        this.logEnd = logEnd;
        this.nowMs = nowMs;
        this.untilMs = nowMs + rules.lockMs();
        long frontier = backlog.frontier();
        this.frontierAtFirst = frontier;
        this.skipsLog = backlog.isEntriesTurn();
        this.isOver = skipsLog;
        boolean takesTurns = !skipsLog && rules.scheduling().readsRecords() && rules.scheduling().holdsBack();
        boolean readsNew = takesTurns && backlog.takeFrontiersTurn(hasWork(frontier, logEnd));
        this.sweeps = takesTurns && !readsNew;
        long sweepFrom = Math.max(partition.start(), backlog.sweepFrom());
        this.began = readsNew ? frontier : sweeps && hasWork(sweepFrom, frontier) ? sweepFrom : partition.start();
        this.cursor = began;
        if (sweeps && !hasWork(began, frontier)) backlog.sweptAll();
    }

    private boolean hasWork(long from, long before) {
        long next = partition.nextOffset(from, rules);
        return next != SharePartition.NOTHING && next < before;
    }

    /// @return [SharePartition#NOTHING] if the member gets no more
    public long nextOffset() {
        boolean isDone = isOver || count >= demand.recordsMax() || examined >= EXAMINED_MAX;
        return isDone ? SharePartition.NOTHING : ahead();
    }

    /// The partition's next offset, which is asked for only once until the cursor moves. It depends on the node's
    /// [QueueMemory], which other event loops change at any time. If it fell behind the batch that the log has been
    /// read for, the records in between would be taken for compacted ones, and never be delivered.
    private long ahead() {
        if (aheadOfCursor != cursor) ahead = partition.nextOffset(cursor, rules);
        aheadOfCursor = cursor;
        return ahead;
    }

    /// Skips the log's next batch, which must not be delivered to any member.
    public void pass(long last) {
        // Skip only from the next offset on, because earlier offsets may be delayed records.
        long next = nextOffset();
        if (next != SharePartition.NOTHING && next <= last) passOver(next, last);
    }

    private void passOver(long first, long last) {
        if (rules.scheduling().readsRecords()) examined(first, last + 1, skip(first, last));
        else partition.skip(first, last);
        cursor = last + 1;
    }

    /// @return when to look at these offsets again
    private long skip(long first, long last) {
        if (!partition.mayFinish(first, last)) return partition.holdBack();
        partition.skip(first, last);
        return Machine.NEVER;
    }

    /// Offers the log's next batch, which must end at or after [#nextOffset].
    ///
    /// @param records the batch's records; used only if [Scheduling#readsRecords]
    /// @return whether the member acquires any of them
    public boolean offer(long first, long last, RecordTraits.Source records) {
        long next = nextOffset();
        assert next != SharePartition.NOTHING && next <= last : next + ", " + last;
        cursor = next;
        if (first > next) passOver(next, first - 1);
        long before = count;
        while (!isOver && wanted() > 0 && examined < EXAMINED_MAX) {
            long from = ahead();
            if (from == SharePartition.NOTHING || from > last) break;
            if (rules.scheduling().readsRecords()) {
                batchSize = last - first + 1;
                examine(from, Math.min(last, from + Backlog.STRETCH - 1), records);
            } else if (partition.runAt(from) != null) {
                takeAgain(partition.runFrom(from), last);
            } else {
                takeNew(from, partition.lastToTake(from, last, demand.isExact() ? wanted() : 0, rules),
                        RecordTraits.NO_KEY);
            }
        }
        return count > before;
    }

    /// Offers a transaction marker. As in Kafka, the member acquires it and acknowledges it as a gap. It is never
    /// redelivered, so it cannot reach the delivery limit and become a dead letter.
    ///
    /// @return whether the member acquires it
    public boolean offerMarker(long offset) {
        if (offset >= partition.end() && !rules.scheduling().readsRecords()) return offer(offset, offset, _ -> null);
        pass(offset);
        return false;
    }

    private long wanted() {
        return demand.isExact() ? demand.recordsMax() - count : Integer.MAX_VALUE;
    }

    /// Looks at the unfinished records from `first` to `last` one by one, for as long as the member may get any.
    private void examine(long first, long last, RecordTraits.Source records) {
        long earliestMs = Machine.NEVER;
        long at = first;
        try {
            while (at <= last && !isOver && wanted() > 0 && partition.mayLock(at, rules)) {
                RecordTraits record = records.from(at);
                // An offset without a record was compacted away.
                boolean isGap = record == null || record.offset() > at;
                long upTo = !isGap ? at : record == null ? last : Math.min(last, record.offset() - 1);
                long dueMs = isGap ? skip(at, upTo) : consider(record, records, first);
                examined++;
                isOver |= dueMs == STOP;
                if (dueMs == STOP) break;
                earliestMs = Math.min(earliestMs, dueMs);
                at = Math.min(last + 1, partition.nextUnfinished(upTo + 1));
            }
        } finally {
            // If a record cannot be decoded, what was decided before it still holds.
            examined(first, at, earliestMs);
            cursor = at;
        }
    }

    private void examined(long from, long to, long earliestMs) {
        boolean hasReadNew = to > frontierAtFirst;
        partition.examined(from, to, earliestMs);
        if (!sweeps) return;
        if (refused != SharePartition.NOTHING) backlog.sweptTo(refused);
        else if (hasReadNew || backlog.frontier() >= logEnd && !hasWork(to, logEnd)) backlog.sweptAll();
        else backlog.sweptTo(to);
    }

    /// Delivers an unfinished record, gives it up, or lets it wait.
    ///
    /// @param readFrom where this stretch of reading began
    /// @return when the [Backlog] is to have it read again
    private long consider(RecordTraits record, RecordTraits.Source source, long readFrom) {
        long offset = record.offset();
        long key = keyOf(record);
        OffsetRun run = partition.runAt(offset);
        if (run != null && run.state != DeliveryState.AVAILABLE) {
            return partition.isHeldOutOfOrder(offset) ? STOP : Machine.NEVER;
        }
        boolean isKeyed = key != RecordTraits.NO_KEY;
        long dueMs = record.dueInMs() <= 0 ? OffsetRun.AT_ONCE : nowMs + Math.min(record.dueInMs(), WAIT_MS_MAX);
        if (run == null && isKeyed && !backlog.keys().knows(key) && !mayLearnKeyOf(record, readFrom)) {
            backlog.keys().leaveOut(offset);
            if (dueMs != OffsetRun.AT_ONCE) return dueMs;
            partition.reached(QueueLimit.MEMORY);
            return nowMs + NO_MEMORY_MS;
        }
        boolean hasTurn = !isKeyed || backlog.keys().meet(key, offset, readFrom);
        boolean isGivenUp = record.isExpired() && (hasTurn || backlog.keys().mayGiveUpEarly(key));
        if (run != null) {
            considerAgain(offset, hasTurn ? key : RecordTraits.NO_KEY, hasTurn, isGivenUp, dueMs);
            return Machine.NEVER;
        }
        if (!hasTurn && !isGivenUp) return Machine.NEVER;
        return switch (isWorthAnEntry(record) ? backlog.upcoming().offer(record, source, nowMs) : NOT_INDEXED) {
            case INDEXED -> Machine.NEVER;
            case LATER -> dueMs == OffsetRun.AT_ONCE && backlog.upcoming().isTooSmallFor(partition.unfinishedCount())
                    ? handOut(record, key, false) : nowMs + record.dueInMs();
            case NOT_INDEXED -> dueMs != OffsetRun.AT_ONCE ? dueMs
                    : handOut(record, hasTurn ? key : RecordTraits.NO_KEY, isGivenUp);
        };
    }

    private long keyOf(RecordTraits record) {
        return rules.scheduling().isOrderedByKey() ? record.key() : RecordTraits.NO_KEY;
    }

    /// Whether a record should be indexed in [UpcomingRecords]. Records that are already due are indexed too, because
    /// others may have been due for longer. At a [QueueLimit], records are delivered in log order instead, which frees
    /// the limit.
    private boolean isWorthAnEntry(RecordTraits record) {
        if (record.notBeforeMs() < 0 || record.isExpired() || record.dueInMs() >= WAIT_MS_MAX) return false;
        return !partition.isFull(record.offset(), rules) && (record.dueInMs() > 0 || partition.mayFinishAnywhere());
    }

    /// Delivers a due record for the first time or gives it up, unless a limit holds it back.
    ///
    /// @return when the [Backlog] is to have it read again
    private long handOut(RecordTraits record, long key, boolean isGivenUp) {
        long offset = record.offset();
        if (partition.isFull(offset, rules)) return nowMs;
        if (!partition.mayFinish(offset, offset)) return partition.holdBack();
        if (!isGivenUp) return takeNew(offset, offset, key) ? Machine.NEVER : nowMs;
        partition.giveUp(record, key, rules);
        return Machine.NEVER;
    }

    /// Gives the member the [UpcomingRecords] that have been due for longest, unless it has got records of the log:
    /// one response cannot have both a batch and the copy of one of its records.
    ///
    /// @param isFirst whether one record may exceed `bytesMax`
    /// @return the batches of the records that the member gets, in ascending order
    public List<byte[]> takeUpcoming(int bytesMax, boolean isFirst, UpcomingRecord.Loader loader) {
        backlog.hadTurn(count > 0);
        if (count > 0 || partition.dueUpcomingBytes(rules) == 0) return List.of();
        List<UpcomingRecord.Loaded> chosen = loadDue(bytesMax, isFirst, loader);
        chosen.sort(Comparator.comparingLong(each -> each.traits().offset()));
        batchSize = chosen.size();
        var batches = new ArrayList<byte[]>();
        for (UpcomingRecord.Loaded each : chosen) {
            RecordTraits record = each.traits();
            if (partition.isFull(record.offset(), rules)) backlog.dropUpcoming();
            long againMs = handOut(record, keyOf(record), record.isExpired());
            if (againMs != Machine.NEVER) backlog.readAgainAt(record.offset(), againMs);
            else if (!record.isExpired()) batches.add(each.batch());
        }
        partition.tidy();
        return batches;
    }

    private List<UpcomingRecord.Loaded> loadDue(long bytesMax, boolean isFirst, UpcomingRecord.Loader loader) {
        UpcomingRecords upcoming = backlog.upcoming();
        long countMax = Math.min(demand.recordsMax(), partition.locksLeft(rules));
        var chosen = new ArrayList<UpcomingRecord.Loaded>();
        long bytes = 0;
        while (chosen.size() < countMax && backlog.hasDueEntry() && (chosen.isEmpty() || !loader.isOutOfTime())) {
            UpcomingRecord entry = upcoming.first();
            // The record may have been deleted since it was indexed, or have gone out with its batch.
            if (partition.nextUnfinished(entry.offset()) == entry.offset() && partition.runAt(entry.offset()) == null) {
                UpcomingRecord.Loaded loaded = loader.load(entry);
                if (loaded == null) {
                    // Compaction and tiering move whole segments, so one pass finds all records again.
                    backlog.dropUpcoming();
                    hasUsedEntries = true;
                    break;
                }
                upcoming.setClock(loaded.traits(), nowMs);
                bytes += loaded.batch().length;
                if (loaded.traits().dueInMs() > 0 || bytes > bytesMax && !(isFirst && chosen.isEmpty())) break;
                chosen.add(loaded);
            }
            upcoming.removeFirst();
            hasUsedEntries = true;
            examined++;
        }
        return chosen;
    }

    /// Redelivers, delays or gives up a record that was delivered before. Such a record waits in its run, and not in
    /// the backlog.
    private void considerAgain(long offset, long key, boolean hasTurn, boolean isGivenUp, long dueMs) {
        partition.cutAt(offset + 1);
        OffsetRun run = partition.runFrom(offset);
        run.key = key;
        run.isBehindKey = !hasTurn;
        if (isGivenUp) partition.giveUp(run, rules);
        else if (dueMs != OffsetRun.AT_ONCE) partition.delay(run, dueMs);
        else if (hasTurn && run.dueMs == OffsetRun.AT_ONCE && partition.isReleaseWritten(run)) takeAgain(run, offset);
    }

    /// Whether there is memory to track this record's key. For a record that is not due, that only saves a search. If
    /// memory is short, the key of a due record is tracked only if the record can be delivered at once.
    private boolean mayLearnKeyOf(RecordTraits record, long readFrom) {
        long offset = record.offset();
        boolean isFirstOfKey = backlog.keys().knowsAllBefore(readFrom);
        if (record.dueInMs() > 0) return isFirstOfKey && partition.hasPlentyOfMemory();
        return partition.mayGrow()
                || isFirstOfKey && !partition.isFull(offset, rules) && partition.mayFinish(offset, offset);
    }

    private void takeAgain(OffsetRun run, long last) {
        long atOnce = rules.suspectsAtOnce(run.deliveries, run.lotSize);
        boolean goesAlone = atOnce > 0 && rules.isLastAfter(run.deliveries);
        if (count == 0 && atOnce > 0 && !(goesAlone && demand.hasOthers())) {
            isAlone = goesAlone;
            suspectDeliveries = run.deliveries;
            suspectsLeft = atOnce;
        } else if (suspectsLeft > 0 ? run.deliveries != suspectDeliveries : atOnce > 0) {
            refuse(run.first);
            return;
        }
        long size = suspectsLeft > 0 ? Math.min(suspectsLeft, wanted()) : wanted();
        partition.cutAt(Math.min(last + 1, run.first + size));
        run.deliveries++;
        partition.lock(run, demand.member(), untilMs);
        StateBatch.append(acquired, run.batch());
        count += run.size();
        cursor = run.last + 1;
        lot = null;
        if (suspectsLeft > 0) {
            suspectsLeft -= run.size();
            isOver = suspectsLeft == 0;
        }
    }

    /// Acquires records for their first delivery.
    ///
    /// @param key the key of a single record that is next in its key's order, or [RecordTraits#NO_KEY]
    /// @return whether the member acquires the records
    private boolean takeNew(long first, long last, long key) {
        if (suspectDeliveries > 0) {
            refuse(first);
            return false;
        }
        boolean isKeyed = key != RecordTraits.NO_KEY;
        if (!isKeyed && lot != null && lot.last + 1 == first && (demand.isExact() || lot.size() < demand.lotSize())) {
            partition.prolong(lot, last);
            acquired.set(acquired.size() - 1, lot.batch());
        } else {
            OffsetRun run = partition.add(first, last, key);
            run.deliveries = 1;
            run.lotSize = Math.max(run.lotSize, batchSize);
            partition.lock(run, demand.member(), untilMs);
            if (isKeyed) StateBatch.append(acquired, run.batch());
            else acquired.add(run.batch());
            lot = isKeyed ? null : run;
        }
        count += last - first + 1;
        cursor = last + 1;
        return true;
    }

    private void refuse(long offset) {
        refused = offset;
        isOver = true;
    }

    /// The acquired ranges, in offset order.
    public List<StateBatch> acquired() {
        return acquired;
    }

    /// The number of acquired offsets.
    public long count() {
        return count;
    }

    /// Whether the member has acquired a repeatedly failing record for its last delivery. The fetch must then take
    /// nothing from other partitions: if one of their records crashed the consumer, this one would wrongly be given up.
    public boolean isAlone() {
        return isAlone;
    }

    /// How many records have been looked at one by one.
    public int examined() {
        return examined;
    }

    /// Whether this fetch made progress in the log or in [UpcomingRecords], or left the log to the next fetch.
    public boolean hasMoved() {
        return cursor > began || hasUsedEntries || skipsLog;
    }
}
