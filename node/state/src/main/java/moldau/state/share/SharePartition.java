package moldau.state.share;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import moldau.base.NotReplayed;
import moldau.base.Replayed;
import moldau.state.Machine;
import moldau.wire.Errors;

/// The delivery state of one partition for one share group, in the memory of the partition's leader.
///
/// ```text
///   finished │ finished, delivered or never delivered, in any order │ never delivered
///          start                                                   end
/// ```
///
/// A finished record is a bit in a set. A record that is locked, was released or waits for its dead letter is part of
/// an [OffsetRun]. A record that was never delivered is only in the log, and the [Backlog] says when to read it.
///
/// Changes apply here at once, and are collected for the share coordinator. The caller takes them with [#takeChange],
/// persists them, calls [#written], and only then confirms the members' acknowledgements. If a write fails, this object
/// is discarded and reloaded.
///
/// Acquisitions are never persisted, so an acquired record is available again after a leader change. The reason why a
/// record waits ([Scheduling]) is not persisted either: its key and header are read from the log again, and its backoff
/// follows from [StateBatch#releasedWallMs].
@NotReplayed(value = "No member has been told yet that these changes count.",
        when = "hasUnwrittenChanges")
public final class SharePartition {
    /// No offset.
    public static final long NOTHING = -1;
    /// How many records may be in runs beyond those that may be locked. Each of them may need a batch of its own in
    /// the stored state.
    public static final int RETRIES_MAX = 10_000;

    /// With so many unwritten batches nothing more is delivered, so that a write fits into a record.
    private static final int CHANGES_MAX = 10_000;
    /// So many runs are allowed even when the node's memory for queues is used up.
    private static final int RUNS_GRANTED = 100;
    private static final int RUN_BYTES = 144;
    /// A record that is held back for the size of the state is tried again after so long.
    private static final long HELD_BACK_MS = 10_000;

    /// By their first offsets.
    @NotReplayed("Locks end with the leadership.")
    private final TreeMap<Long, OffsetRun> runs = new TreeMap<>();
    /// The finished offsets from `start` on.
    private final OffsetSet finished;
    @NotReplayed("Each node has its own.")
    private final QueueMemory.Account memory;
    private List<StateBatch> changes = new ArrayList<>();
    @NotReplayed("A new leader reads the unfinished records again.")
    private Backlog backlog;
    private long start;
    @NotReplayed("A new leader reads the unfinished records again.")
    private long end;
    /// A lower bound for the next lock expiry and the next end of a run's delay.
    @NotReplayed("Timers start again with each leader.")
    private long expiryMs = Machine.NEVER;
    @NotReplayed("It follows the group's settings.")
    private Scheduling scheduling = Scheduling.NONE;
    /// How many records are in runs, and how many of them are acquired.
    @NotReplayed("Locks end with the leadership.")
    private long runCount;
    @NotReplayed("Locks end with the leadership.")
    private long lockedCount;
    private boolean isWriting;
    @NotReplayed("Each leader counts its own writes.")
    private long writesDone;
    private int batchesBeingWritten;
    /// The number of state writes that must complete before delivery resumes, after records with unknown keys were
    /// finished.
    private int writesAwaited;
    /// The size to which the bitmap of finished records may grow; see [ShareStateResult#roomBytes].
    @NotReplayed("A new leader finds its limits again.")
    private int roomBytes;
    @NotReplayed("A new leader finds its limits again.")
    private boolean hasRoomInState = true;
    /// The limit that last held a record back, and until when that counts.
    @NotReplayed("A new leader finds its limits again.")
    private QueueLimit limit;
    @NotReplayed("A new leader finds its limits again.")
    private long limitUntilMs;

    /// Released records that must not be redelivered before `dueMs`.
    public record Delay(StateBatch records, long dueMs) {}

    /// @param stored with a start that is known
    /// @param roomBytes see [ShareStateResult#roomBytes]
    public SharePartition(ShareProgress stored, int roomBytes, QueueMemory.Account memory) {
        assert stored.start() >= 0 : stored;
        ShareProgress known = ShareProgress.NONE.with(stored).withFinishedInBitmap();
        this.roomBytes = roomBytes;
        this.memory = memory;
        this.finished = known.bitmap().copy();
        start = known.start();
        end = Math.max(start, finished.end());
        backlog = new Backlog(finished, start, Long.MIN_VALUE, memory);
        for (StateBatch each : known.batches()) {
            end = Math.max(end, each.last() + 1);
            boolean isArchiving = each.state() == DeliveryState.ARCHIVING;
            if (each.deliveries() == 0 && !isArchiving) continue;
            OffsetRun run = add(each.first(), each.last(), RecordTraits.NO_KEY);
            run.deliveries = each.deliveries();
            if (isArchiving) run.state = DeliveryState.ARCHIVING;
        }
    }

    /// The first offset that is not finished.
    public long start() {
        return start;
    }

    /// The lowest offset where there could be something to give to a member; [#NOTHING] if too much is in flight.
    public long nextOffset(DeliveryRules rules) {
        return nextOffset(start, rules);
    }

    long nextOffset(long offset, DeliveryRules rules) {
        follow(rules.scheduling());
        long from = Math.max(offset, start);
        if (isPaused(rules)) return NOTHING;
        long next = scheduling.readsRecords() ? nextToRead(from, rules) : nextUndelivered(from, rules);
        for (OffsetRun each : reaching(from)) {
            if (each.first >= next) break;
            if (isReady(each)) return Math.max(from, each.first);
        }
        return next != OffsetSet.NO_MORE && mayLock(next, rules) ? next : NOTHING;
    }

    private boolean isPaused(DeliveryRules rules) {
        return scheduling.holdsBack() && locksLeft(rules) <= 0 || writesAwaited > 0 || changes.size() >= CHANGES_MAX;
    }

    /// The number of finished offsets, counting all before the start.
    public long finishedCount() {
        return start + finished.count();
    }

    public long lockedCount() {
        return lockedCount;
    }

    /// The member that has acquired the lowest locked offset; empty if nothing is locked.
    public String firstOwner() {
        for (OffsetRun each : runs.values()) if (each.state == DeliveryState.ACQUIRED) return each.owner;
        return "";
    }

    /// Whether `share.partition.max.record.locks` keeps new records from being delivered.
    public boolean isAtLockLimit(DeliveryRules rules) {
        return !mayLock(end, rules);
    }

    long locksLeft(DeliveryRules rules) {
        return rules.locksMax() - lockedCount;
    }

    /// About how many bytes a member could get from [UpcomingRecords]; 0 if none is due, or too much is in flight.
    public long dueUpcomingBytes(DeliveryRules rules) {
        follow(rules.scheduling());
        return backlog.hasDueEntry() && !isPaused(rules) ? backlog.upcoming().recordBytes() : 0;
    }

    /// The group sees other records of the log from now on, so those that were indexed have to be read again.
    public void dropUpcoming() {
        backlog.dropUpcoming();
    }

    private boolean isReady(OffsetRun run) {
        return run.state == DeliveryState.AVAILABLE && run.dueMs == OffsetRun.AT_ONCE && !run.isBehindKey
                && isReleaseWritten(run) && (!scheduling.readsRecords() || run.first < backlog.frontier());
    }

    /// A member usually releases records with its next fetch. If that fetch could take them again, one failing member
    /// would use up all their deliveries while healthy members wait for work.
    boolean isReleaseWritten(OffsetRun run) {
        return writesDone >= run.writesNeeded;
    }

    private long nextUndelivered(long from, DeliveryRules rules) {
        long next = finished.nextAbsent(from);
        for (OffsetRun each : reaching(next)) {
            if (each.first > next) break;
            next = finished.nextAbsent(each.last + 1);
        }
        return isFull(next, rules) ? OffsetSet.NO_MORE : next;
    }

    private long nextToRead(long from, DeliveryRules rules) {
        long next = backlog.nextSearch(from);
        long due = backlog.nextDue(from);
        if (due < next && !isFull(due, rules)) next = due;
        long frontier = backlog.frontier();
        if (frontier < from || isHeldOutOfOrder(frontier)) return next;
        // Runs from a previous leader are read even at the limit, because only delivering them frees room.
        return !isFull(frontier, rules) || !reaching(frontier).isEmpty() ? Math.min(next, frontier) : next;
    }

    /// Whether a member acquired this record before ordering by key was enabled. Later records wait, because they may
    /// have its key.
    boolean isHeldOutOfOrder(long offset) {
        if (!scheduling.isOrderedByKey() || offset < backlog.frontier()) return false;
        OffsetRun run = runAt(offset);
        return run != null && run.state == DeliveryState.ACQUIRED;
    }

    /// Whether `share.partition.max.record.locks` allows locking this record. If records can be held back, it limits
    /// the locked records and not the span of offsets, or one delayed record would stall the partition.
    boolean mayLock(long offset, DeliveryRules rules) {
        return scheduling.holdsBack() ? lockedCount < rules.locksMax() : offset < end || end - start < rules.locksMax();
    }

    /// Whether there is no room for a new run at this offset.
    boolean isFull(long offset, DeliveryRules rules) {
        return offset != start && fullness(rules) != null;
    }

    private QueueLimit fullness(DeliveryRules rules) {
        if (runCount >= rules.locksMax() + RETRIES_MAX) return QueueLimit.RETRIES;
        boolean hasMany = runs.size() + backlog.keys().unconfirmedCount() >= RUNS_GRANTED;
        return hasMany && scheduling.holdsBack() && !mayGrow() ? QueueLimit.MEMORY : null;
    }

    boolean mayGrow() {
        return memory.mayGrow();
    }

    boolean mayFinishAnywhere() {
        return hasRoomInState && mayGrow();
    }

    boolean hasPlentyOfMemory() {
        return memory.hasPlenty();
    }

    /// Whether the state can note that these offsets are finished. Offsets that continue a range of finished or
    /// delivered ones add no range, so they always can.
    boolean mayFinish(long first, long last) {
        if (mayFinishAnywhere() || !scheduling.holdsBack()) return true;
        if (first <= start || finished.contains(first - 1)) return true;
        Map.Entry<Long, OffsetRun> before = runs.floorEntry(last);
        return before != null && before.getValue().last >= first - 1;
    }

    /// Notes that [#mayFinish] has refused a record.
    ///
    /// @return when to try that record again
    long holdBack() {
        reached(hasRoomInState ? QueueLimit.MEMORY : QueueLimit.STATE_SIZE);
        return backlog.nowMs() + HELD_BACK_MS;
    }

    void reached(QueueLimit now) {
        limit = now;
        limitUntilMs = backlog.nowMs() + 2 * HELD_BACK_MS;
    }

    /// The limit that holds records back now; null if none does.
    public QueueLimit limit(DeliveryRules rules) {
        if (limit != null && backlog.nowMs() >= limitUntilMs) limit = null;
        return limit != null || !scheduling.holdsBack() ? limit : fullness(rules);
    }

    /// The last offset of the records in a row, from `first` on, that may be delivered for the first time.
    ///
    /// @param countMax 0 if the member takes a batch whole
    long lastToTake(long first, long batchLast, long countMax, DeliveryRules rules) {
        long count = rules.locksMax() + RETRIES_MAX - runCount;
        if (countMax > 0) {
            long inFlight = scheduling.holdsBack() ? lockedCount : first < end ? 0 : end - start;
            count = Math.min(count, Math.min(countMax, rules.locksMax() - inFlight));
        }
        Long nextRun = runs.ceilingKey(first);
        long behind = Math.min(finished.nextPresent(first), nextRun == null ? OffsetSet.NO_MORE : nextRun);
        if (first < end) behind = Math.min(behind, end);
        return Math.min(Math.min(batchLast, behind - 1), first + Math.max(1, count) - 1);
    }

    /// The backlog as it is under these rules and at this time.
    Backlog backlog(DeliveryRules rules, long nowMs) {
        follow(rules.scheduling());
        backlog.advance(nowMs);
        measure();
        return backlog;
    }

    /// Applies changed scheduling settings, and cancels the waits that the old ones caused.
    private void follow(Scheduling wanted) {
        Scheduling former = scheduling;
        scheduling = wanted;
        if (wanted.equals(former)) return;
        for (OffsetRun each : runs.values()) each.dueMs = OffsetRun.AT_ONCE;
        if (wanted.readsAlike(former)) return;
        for (OffsetRun each : runs.values()) {
            each.key = RecordTraits.NO_KEY;
            each.isBehindKey = false;
        }
        backlog = new Backlog(finished, start, backlog.nowMs(), memory);
        writesAwaited = 0;
        if (wanted.isOrderedByKey()) awaitWrites();
    }

    private void awaitWrites() {
        writesAwaited = (isWriting ? 1 : 0) + (hasChanged() ? 1 : 0);
    }

    /// See [Backlog#examined].
    void examined(long from, long to, long earliestMs) {
        end = Math.max(end, to);
        backlog.examined(from, to, earliestMs, mayGrow());
        tidy();
    }

    void delay(OffsetRun run, long dueMs) {
        run.dueMs = Math.max(run.dueMs, dueMs);
        expiryMs = Math.min(expiryMs, run.dueMs);
    }

    /// Returns the pending redelivery delays, for [#resume] on the instance that replaces this one after a reload.
    public List<Delay> delays() {
        return runs.values().stream()
                .filter(each -> each.state == DeliveryState.AVAILABLE && each.dueMs != OffsetRun.AT_ONCE)
                .map(each -> new Delay(each.batch(), each.dueMs)).toList();
    }

    /// Restores the delays of records whose state and delivery count are unchanged. The group's offsets may have been
    /// reset meanwhile.
    public void resume(List<Delay> delays, DeliveryRules rules) {
        follow(rules.scheduling());
        for (Delay each : delays) {
            for (OffsetRun run : exactly(each.records.first(), each.records.last())) {
                boolean isSame = run.state == DeliveryState.AVAILABLE && run.deliveries == each.records.deliveries();
                if (isSame) delay(run, each.dueMs);
            }
        }
    }

    long end() {
        return end;
    }

    /// How many records between the start and the end are not finished. A new leader has to read them again.
    public long unfinishedCount() {
        return end - start - finished.count();
    }

    long nextUnfinished(long from) {
        return finished.nextAbsent(Math.max(from, start));
    }

    /// All finished records count as acknowledged here.
    DeliveryState stateOf(long offset) {
        if (nextUnfinished(offset) > offset) return DeliveryState.ACKNOWLEDGED;
        OffsetRun run = runAt(offset);
        return run == null ? DeliveryState.AVAILABLE : run.state;
    }

    /// @return null if the record is finished or was never delivered
    OffsetRun runAt(long offset) {
        Map.Entry<Long, OffsetRun> before = runs.floorEntry(offset);
        return before == null || before.getValue().last < offset ? null : before.getValue();
    }

    /// Returns the run that starts at `offset`, splitting a run there if necessary.
    OffsetRun runFrom(long offset) {
        cutAt(offset);
        return runs.get(offset);
    }

    void cutAt(long offset) {
        OffsetRun around = runAt(offset);
        if (around != null && around.first < offset) runs.put(offset, around.cut(offset));
    }

    /// Makes a run of records that were never delivered.
    OffsetRun add(long first, long last, long key) {
        assert first >= start && !finished.contains(first) && runAt(last) == null : first + ", " + last;
        var run = new OffsetRun(first, last, DeliveryState.AVAILABLE, 0);
        run.key = key;
        runs.put(first, run);
        runCount += run.size();
        end = Math.max(end, last + 1);
        return run;
    }

    /// Makes a locked run reach up to `last`.
    void prolong(OffsetRun run, long last) {
        assert run.state == DeliveryState.ACQUIRED && last > run.last : run.last + ", " + last;
        lockedCount += last - run.last;
        runCount += last - run.last;
        run.last = last;
        run.lotSize = Math.max(run.lotSize, run.size());
        end = Math.max(end, last + 1);
    }

    void lock(OffsetRun run, String member, long untilMs) {
        if (run.state != DeliveryState.ACQUIRED) lockedCount += run.size();
        run.state = DeliveryState.ACQUIRED;
        run.owner = member;
        run.lockedUntilMs = untilMs;
        expiryMs = Math.min(expiryMs, untilMs);
    }

    /// Archives offsets that have nothing to deliver: deleted, compacted or aborted records, and markers. Offsets that
    /// members have acquired stay acquired.
    public void skip(long first, long last) {
        long from = Math.max(first, start);
        if (last < from) return;
        end = Math.max(end, last + 1);
        for (OffsetRun each : exactly(from, last)) {
            skipUndelivered(from, each.first - 1);
            if (each.state == DeliveryState.AVAILABLE) settle(each, DeliveryState.ARCHIVED);
            from = each.last + 1;
        }
        skipUndelivered(from, last);
        tidy();
    }

    private void skipUndelivered(long from, long last) {
        long first = finished.nextAbsent(from);
        if (first > last) return;
        if (first < backlog.frontier()) backlog.keys().lostRecords();
        finish(first, last);
        StateBatch.append(changes, new StateBatch(first, last, DeliveryState.ARCHIVED, 0));
    }

    /// Applies a member's acknowledgements, either all or none.
    ///
    /// @param said ascending and without overlaps
    /// @return the reason for a rejection; null on success
    public Objection acknowledge(String member, List<Acknowledgement> said, DeliveryRules rules, long nowMs) {
        follow(rules.scheduling());
        for (Acknowledgement each : said) {
            Objection objection = check(member, each, rules);
            if (objection != null) return objection;
        }
        for (Acknowledgement each : said) {
            for (OffsetRun run : exactly(each.first(), each.last())) {
                if (run.state != DeliveryState.ACQUIRED) continue;
                switch (each.kind()) {
                    case GAP -> settle(run, DeliveryState.ARCHIVED);
                    case ACCEPT -> settle(run, DeliveryState.ACKNOWLEDGED);
                    case RELEASE -> release(run, rules, nowMs);
                    case REJECT -> giveUp(run, rules);
                    case RENEW -> lock(run, member, nowMs + rules.lockMs());
                }
            }
        }
        tidy();
        return null;
    }

    /// Why acknowledgements were not taken.
    public record Objection(short error, String why) {}

    private Objection check(String member, Acknowledgement said, DeliveryRules rules) {
        if (said.kind() == Acknowledgement.Kind.RENEW && !rules.mayRenew()) {
            return new Objection(Errors.INVALID_RECORD_STATE,
                    "The group does not allow renewing locks: share.renew.acknowledge.enable is false.");
        }
        if (said.last() >= end) {
            return new Objection(start == end ? Errors.INVALID_RECORD_STATE : Errors.INVALID_REQUEST,
                    "Offset " + said.last() + " has not been delivered by this leader.");
        }
        // Offsets before the start are finished, so acknowledging them is harmless, but their locks cannot be renewed.
        if (said.first() < start && said.kind() == Acknowledgement.Kind.RENEW) return notHeld(said.first());
        for (long at = Math.max(start, said.first()); at <= said.last(); ) {
            OffsetRun run = runAt(at);
            boolean isHeld = run != null && run.state == DeliveryState.ACQUIRED && run.owner.equals(member);
            boolean isAgreed = said.kind() == Acknowledgement.Kind.GAP && finished.contains(at);
            if (!isHeld && !isAgreed) return notHeld(at);
            at = isHeld ? run.last + 1 : finished.nextAbsent(at);
        }
        return null;
    }

    private static Objection notHeld(long offset) {
        return new Objection(Errors.INVALID_RECORD_STATE, "The member does not hold offset " + offset
                + ": its lock has expired (share.record.lock.duration.ms), or it was already acknowledged.");
    }

    /// Releases all records that a departed member has acquired.
    public void releaseAll(String member, DeliveryRules rules, long nowMs) {
        follow(rules.scheduling());
        for (OffsetRun each : List.copyOf(runs.values())) {
            if (each.state == DeliveryState.ACQUIRED && each.owner.equals(member)) release(each, rules, nowMs);
        }
        tidy();
    }

    /// Ends the locks and the waits whose time is up.
    public void expire(DeliveryRules rules, long nowMs) {
        follow(rules.scheduling());
        backlog.advance(nowMs);
        if (nowMs < expiryMs) return;
        expiryMs = Machine.NEVER;
        for (OffsetRun each : List.copyOf(runs.values())) {
            if (each.dueMs <= nowMs) each.dueMs = OffsetRun.AT_ONCE;
            else expiryMs = Math.min(expiryMs, each.dueMs);
            if (each.state != DeliveryState.ACQUIRED) continue;
            if (each.lockedUntilMs <= nowMs) release(each, rules, nowMs);
            else expiryMs = Math.min(expiryMs, each.lockedUntilMs);
        }
        tidy();
    }

    /// When to call [#expire] next. This may be before a lock or delay ends, but never after.
    public long nextDeadlineMs() {
        return Math.min(expiryMs, backlog.nextDeadlineMs());
    }

    /// The first records that wait for their dead letters, `countMax` at most, in ascending ranges.
    public List<StateBatch> nextDeadLetters(int countMax) {
        var dead = new ArrayList<StateBatch>();
        long left = countMax;
        for (OffsetRun each : runs.values()) {
            if (each.state != DeliveryState.ARCHIVING) continue;
            long count = Math.min(left, each.size());
            StateBatch.append(dead, each.batch().over(each.first, each.first + count - 1));
            left -= count;
            if (left == 0) break;
        }
        return dead;
    }

    /// The dead letters of these records are in their topic, or never will be.
    public void archived(long first, long last) {
        for (OffsetRun each : exactly(first, last)) {
            if (each.state == DeliveryState.ARCHIVING) settle(each, DeliveryState.ARCHIVED);
        }
        tidy();
    }

    public boolean hasChanged() {
        return !changes.isEmpty();
    }

    /// What has changed since the last call. The next call comes after [#written].
    public ShareProgress takeChange() {
        if (scheduling.holdsBack() && roomBytes == ShareStateResult.NO_BITMAPS) {
            changes.replaceAll(StateBatch::joinable);
        }
        var change = new ShareProgress(
                start, Math.clamp(finished.count(), 0, Integer.MAX_VALUE), StateBatch.merged(changes, start));
        changes = new ArrayList<>();
        batchesBeingWritten = change.batches().size();
        isWriting = true;
        backlog.keys().writing(offset -> nextUnfinished(offset) > offset);
        return change;
    }

    /// The share coordinator has stored the last change, so its released records and its finished keys are free.
    ///
    /// @param room see [ShareStateResult#roomBytes]
    public void written(int room) {
        isWriting = false;
        writesDone++;
        batchesBeingWritten = 0;
        writesAwaited = Math.max(0, writesAwaited - 1);
        roomBytes = room;
        backlog.keys().written();
        measure();
    }

    public boolean hasUnwrittenChanges() {
        return isWriting || hasChanged();
    }

    /// The runs as the share coordinator knows them, which is without the deliveries that are under way.
    @Replayed
    List<StateBatch> storedRuns() {
        var stored = new ArrayList<StateBatch>();
        for (OffsetRun each : runs.values()) {
            if (each.state != DeliveryState.ACQUIRED) {
                StateBatch.append(stored, each.batch());
            } else if (each.deliveries > 1) {
                StateBatch.append(
                        stored, new StateBatch(each.first, each.last, DeliveryState.AVAILABLE, each.deliveries - 1));
            }
        }
        return stored;
    }

    /// Whether this can be unloaded and reloaded without losing anything but its [#delays].
    public boolean isAtRest() {
        for (OffsetRun each : runs.values()) {
            if (each.state == DeliveryState.ACQUIRED || each.state == DeliveryState.ARCHIVING) return false;
        }
        return !hasChanged();
    }

    private void release(OffsetRun run, DeliveryRules rules, long nowMs) {
        if (run.deliveries >= rules.deliveriesMax()) {
            giveUp(run, rules);
            return;
        }
        settle(run, DeliveryState.AVAILABLE);
        run.writesNeeded = writesDone + (isWriting ? 2 : 1);
        if (rules.scheduling().backoffMs() > 0) delay(run, nowMs + rules.scheduling().delayMs(run.deliveries));
    }

    void giveUp(OffsetRun run, DeliveryRules rules) {
        settle(run, rules.keepsDeadLetters() ? DeliveryState.ARCHIVING : DeliveryState.ARCHIVED);
    }

    /// Gives up a record that was never delivered.
    void giveUp(RecordTraits record, long key, DeliveryRules rules) {
        settle(add(record.offset(), record.offset(), key),
                rules.keepsUndelivered(record) ? DeliveryState.ARCHIVING : DeliveryState.ARCHIVED);
    }

    private void settle(OffsetRun run, DeliveryState state) {
        assert !run.state.isFinished() : run.batch();
        boolean endsUnknownKey = state != DeliveryState.AVAILABLE && isHeldOutOfOrder(run.first);
        if (run.state == DeliveryState.ACQUIRED) lockedCount -= run.size();
        run.state = state;
        run.owner = null;
        StateBatch.append(changes, run.batch());
        if (state == DeliveryState.AVAILABLE) return;
        if (endsUnknownKey) awaitWrites();
        if (run.key != RecordTraits.NO_KEY) backlog.keys().finished(run.key);
        run.key = RecordTraits.NO_KEY;
        if (!state.isFinished()) return;
        runs.remove(run.first);
        runCount -= run.size();
        finish(run.first, run.last);
    }

    private void finish(long first, long last) {
        finished.add(first, last);
        // A record that was held back may go now that it continues a range.
        if (limit != null) backlog.scheduleReread(finished.nextAbsent(last));
    }

    /// The runs from the one that holds `offset` on.
    private Collection<OffsetRun> reaching(long offset) {
        OffsetRun around = runAt(offset);
        return runs.tailMap(around == null ? offset : around.first).values();
    }

    /// Splits runs at both ends of the range, and returns those inside. The list is a copy, so the caller may remove
    /// runs.
    private List<OffsetRun> exactly(long first, long last) {
        cutAt(first);
        cutAt(last + 1);
        return List.copyOf(runs.subMap(first, true, last, true).values());
    }

    /// Moves the start over what is finished.
    void tidy() {
        start = finished.nextAbsent(start);
        finished.removeBelow(start);
        backlog.movedOn(start, start == end);
        assert start <= end && lockedCount <= runCount && runs.isEmpty() == (runCount == 0) : start + ", " + runCount;
        measure();
    }

    /// Updates the [QueueMemory] account, and checks whether the stored state may still grow.
    private void measure() {
        boolean mayWait = scheduling.holdsBack();
        long bytes = finished.heapBytes() + backlog.heapBytes() + (long) RUN_BYTES * runs.size()
                + (long) StateBatch.HEAP_BYTES * (changes.size() + batchesBeingWritten);
        memory.holds(mayWait ? bytes : 0);
        hasRoomInState = !mayWait || ShareProgress.hasRoom(finished, roomBytes);
    }
}
