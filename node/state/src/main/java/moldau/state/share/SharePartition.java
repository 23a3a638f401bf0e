package moldau.state.share;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.TreeMap;
import moldau.state.Machine;
import moldau.wire.Errors;

/// One partition as one share group works it off, in the memory of its leader.
///
/// ```text
///   finished │ runs: available, acquired, finished, in any order │ never delivered
///          start                                                end
/// ```
///
/// Every change holds here at once and is gathered for the share coordinator: whoever hosts this takes it
/// ([#takeChange]), has it written, and only then tells members that their acknowledgements count. If a write
/// fails, this is thrown away and read anew. That a record is acquired is never written: after a change of leader it
/// is available again. Neither is why a record waits ([Scheduling]): what its key and header say is read from the log
/// again, and the delay of one that came back ends with the leadership.
public final class SharePartition {
    /// No offset.
    public static final long NOTHING = -1;

    /// A record that is due later is looked at again after so long, in case a clock was set meanwhile.
    private static final long WAIT_MS_MAX = 3_600_000;

    /// By their first offsets, without holes from `start` to `end`.
    private final TreeMap<Long, OffsetRun> runs = new TreeMap<>();
    private final List<StateBatch> changes = new ArrayList<>();
    private long start;
    private long end;
    /// No lock ends earlier, and no wait.
    private long expiryMs = Machine.NEVER;
    private final KeyOrder keys = new KeyOrder();
    private Scheduling scheduling = Scheduling.NONE;
    /// How many records between start and end are so.
    private long lockedCount;
    private long finishedCount;
    /// The first that a member holds though its key is not known, as it was taken before order was asked for.
    private long unorderedFrom = Long.MAX_VALUE;

    /// Records that came back, and are not delivered before a time.
    public record Delay(StateBatch records, long dueMs) {}

    /// @param stored with a start that is known
    public SharePartition(ShareProgress stored) {
        assert stored.start() >= 0 : stored;
        start = stored.start();
        end = start;
        for (StateBatch each : StateBatch.merged(stored.batches(), start)) {
            if (each.first() > end) extend(each.first() - 1, DeliveryState.AVAILABLE, 0);
            boolean wasLocked = each.state() == DeliveryState.ACQUIRED;
            extend(each.last(), wasLocked ? DeliveryState.AVAILABLE : each.state(), each.deliveries());
        }
        tidy();
    }

    /// The first offset that is not finished.
    public long start() {
        return start;
    }

    /// The lowest offset that could be given to a member; [#NOTHING] if too much is in flight.
    public long nextOffset(DeliveryRules rules) {
        return nextOffset(start, rules);
    }

    long nextOffset(long from, DeliveryRules rules) {
        follow(rules.scheduling());
        if (scheduling.holdsBack() && lockedCount >= rules.locksMax()) return NOTHING;
        for (OffsetRun each : reaching(from)) {
            if (each.first > unorderedFrom) return NOTHING;
            if (each.state == DeliveryState.AVAILABLE && isOpen(each)) return Math.max(from, each.first);
        }
        return room(rules) > 0 && unorderedFrom >= end ? end : NOTHING;
    }

    /// Where order counts, a record whose key is not known has to be read even if it waits: others may be behind it.
    private boolean isOpen(OffsetRun run) {
        return scheduling.isOrderedByKey() && !run.isKeyKnown || run.dueMs == OffsetRun.AT_ONCE && keys.hasTurn(run);
    }

    /// How many records that were never delivered may be. A record that waits until tomorrow must not stop the
    /// partition, so then it does not count how far the end is from the start.
    long room(DeliveryRules rules) {
        if (!scheduling.holdsBack()) return rules.locksMax() - (end - start);
        long unfinished = end - start - finishedCount;
        return Math.min(rules.locksMax() - lockedCount, rules.locksMax() + Scheduling.WAITING_MAX - unfinished);
    }

    /// Under other settings nothing waits for the old reasons.
    private void follow(Scheduling wanted) {
        if (wanted == scheduling) return;
        boolean isOther = !wanted.equals(scheduling);
        scheduling = wanted;
        if (!isOther) return;
        for (OffsetRun each : runs.values()) {
            each.dueMs = OffsetRun.AT_ONCE;
            if (!wanted.isOrderedByKey()) keys.remove(each);
        }
        tidy();
    }

    /// Learns what decides when the available records from `first` to `last` are delivered. They are of one batch.
    ///
    /// @param records ascending; an offset without one was compacted away
    void schedule(long first, long last, List<RecordTraits> records, DeliveryRules rules, long nowMs) {
        if (last >= end) extend(last, DeliveryState.AVAILABLE, 0);
        boolean hasGivenUp = false;
        long next = first;
        for (RecordTraits each : records) {
            if (each.offset() < next || each.offset() > last) continue;
            if (each.offset() > next) skip(next, each.offset() - 1);
            next = each.offset() + 1;
            boolean isPlain = !scheduling.isOrderedByKey() && !each.isExpired() && each.dueInMs() <= 0;
            if (isPlain || each.offset() < start || stateOf(each.offset()) != DeliveryState.AVAILABLE) continue;
            cutAt(next);
            OffsetRun record = runFrom(each.offset());
            if (scheduling.isOrderedByKey() && !record.isKeyKnown) keys.add(record, each.key());
            if (each.isExpired()) giveUp(record, rules);
            else if (each.dueInMs() > 0) delay(record, nowMs + Math.min(each.dueInMs(), WAIT_MS_MAX));
            hasGivenUp |= each.isExpired();
        }
        if (next <= last) skip(next, last);
        if (hasGivenUp) tidy();
    }

    private void delay(OffsetRun run, long dueMs) {
        run.dueMs = Math.max(run.dueMs, dueMs);
        expiryMs = Math.min(expiryMs, run.dueMs);
    }

    /// For the one that is read anew in the place of this.
    public List<Delay> delays() {
        return runs.values().stream()
                .filter(each -> each.state == DeliveryState.AVAILABLE && each.dueMs != OffsetRun.AT_ONCE)
                .filter(each -> each.deliveries > 0).map(each -> new Delay(each.batch(), each.dueMs)).toList();
    }

    /// Lets records wait on that are as they were. The group may have been put to other offsets since.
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

    /// @param offset from the start to before the end
    DeliveryState stateOf(long offset) {
        return runs.floorEntry(offset).getValue().state;
    }

    /// The run that begins at `offset`, which is made to.
    OffsetRun runFrom(long offset) {
        cutAt(offset);
        return runs.get(offset);
    }

    void cutAt(long offset) {
        if (offset <= start || offset >= end) return;
        OffsetRun around = runs.floorEntry(offset).getValue();
        if (around.first < offset) runs.put(offset, around.cut(offset));
    }

    /// Adds a run from the end up to `last`.
    OffsetRun extend(long last, DeliveryState state, int deliveries) {
        var run = new OffsetRun(end, last, state, deliveries);
        if (state == DeliveryState.ACQUIRED) lockedCount += run.size();
        runs.put(end, run);
        end = last + 1;
        return run;
    }

    /// Makes the last run reach up to `last`.
    void prolong(OffsetRun run, long last) {
        assert run.last + 1 == end && last >= end : run.last + ", " + last;
        lockedCount += last - run.last;
        run.last = last;
        run.lotSize = run.size();
        end = last + 1;
    }

    void lock(OffsetRun run, String member, long untilMs) {
        if (run.state != DeliveryState.ACQUIRED) lockedCount += run.size();
        run.state = DeliveryState.ACQUIRED;
        run.owner = member;
        run.lockedUntilMs = untilMs;
        expiryMs = Math.min(expiryMs, untilMs);
    }

    /// From `first` to `last` the log has nothing to deliver: it is deleted, compacted away, aborted, or a marker.
    /// What members hold of it stays theirs.
    public void skip(long first, long last) {
        if (last < Math.max(first, start)) return;
        assert first <= end : first + " > " + end;
        if (last >= end) extend(last, DeliveryState.AVAILABLE, 0);
        for (OffsetRun each : exactly(first, last)) {
            if (each.state == DeliveryState.AVAILABLE) settle(each, DeliveryState.ARCHIVED);
        }
        tidy();
    }

    /// Takes all that a member says, or nothing of it.
    ///
    /// @param said ascending and without overlaps
    /// @return why not; null if it is taken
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
                    "The group does not let locks be renewed: share.renew.acknowledge.enable is false.");
        }
        if (said.last() >= end) {
            return new Objection(runs.isEmpty() ? Errors.INVALID_RECORD_STATE : Errors.INVALID_REQUEST,
                    "Offset " + said.last() + " has not been handed out by this leader.");
        }
        // What lies before the start is finished, whoever did it: there is nothing to object to, or to keep.
        if (said.first() < start && said.kind() == Acknowledgement.Kind.RENEW) return notHeld(said.first());
        for (OffsetRun run : reaching(said.first())) {
            if (run.first > said.last()) break;
            boolean isHeld = run.state == DeliveryState.ACQUIRED && run.owner.equals(member);
            boolean isAgreed = said.kind() == Acknowledgement.Kind.GAP && run.state.isFinished();
            if (!isHeld && !isAgreed) return notHeld(Math.max(run.first, said.first()));
        }
        return null;
    }

    private static Objection notHeld(long offset) {
        return new Objection(Errors.INVALID_RECORD_STATE, "The member does not hold offset " + offset
                + ": its lock has run out (share.record.lock.duration.ms), or it was acknowledged before.");
    }

    /// The member is gone: what it holds is for others.
    public void releaseAll(String member, DeliveryRules rules, long nowMs) {
        for (OffsetRun each : runs.values()) {
            if (each.state == DeliveryState.ACQUIRED && each.owner.equals(member)) release(each, rules, nowMs);
        }
        tidy();
    }

    /// Ends the locks and the waits whose time is up.
    public void expire(DeliveryRules rules, long nowMs) {
        if (nowMs < expiryMs) return;
        expiryMs = Machine.NEVER;
        for (OffsetRun each : runs.values()) {
            if (each.dueMs <= nowMs) each.dueMs = OffsetRun.AT_ONCE;
            else expiryMs = Math.min(expiryMs, each.dueMs);
            if (each.state != DeliveryState.ACQUIRED) continue;
            if (each.lockedUntilMs <= nowMs) release(each, rules, nowMs);
            else expiryMs = Math.min(expiryMs, each.lockedUntilMs);
        }
        tidy();
    }

    /// When [#expire] is wanted; perhaps earlier than a lock or a wait ends, never later.
    public long nextDeadlineMs() {
        return expiryMs;
    }

    /// The first records that wait for their dead letters, `countMax` at most; null if none does.
    public StateBatch nextDeadLetters(int countMax) {
        for (OffsetRun each : runs.values()) {
            if (each.state != DeliveryState.ARCHIVING) continue;
            long last = Math.min(each.last, each.first + countMax - 1);
            return new StateBatch(each.first, last, each.state, each.deliveries);
        }
        return null;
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

    /// What has changed since the last call.
    public ShareProgress takeChange() {
        var change = new ShareProgress(
                start, Math.clamp(finishedCount, 0, Integer.MAX_VALUE), StateBatch.merged(changes, start));
        changes.clear();
        return change;
    }

    /// Whether nothing but its [#delays] would be lost if this were dropped and read anew.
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
        if (rules.scheduling().backoffMs() > 0) delay(run, nowMs + rules.scheduling().delayMs(run.deliveries));
    }

    private void giveUp(OffsetRun run, DeliveryRules rules) {
        settle(run, rules.keepsDeadLetters() ? DeliveryState.ARCHIVING : DeliveryState.ARCHIVED);
    }

    private void settle(OffsetRun run, DeliveryState state) {
        assert !run.state.isFinished() : run.batch();
        run.state = state;
        run.owner = null;
        if (state != DeliveryState.AVAILABLE) keys.remove(run);
        StateBatch.append(changes, run.batch());
    }

    /// The runs from the one that holds `offset` on.
    private Collection<OffsetRun> reaching(long offset) {
        if (offset >= end) return List.of();
        return offset <= start ? runs.values() : runs.tailMap(runs.floorKey(offset)).values();
    }

    private Collection<OffsetRun> exactly(long first, long last) {
        cutAt(first);
        cutAt(last + 1);
        return runs.subMap(first, true, last, true).values();
    }

    /// Moves the start over what is finished, makes one of runs in a row that nobody will get again, and counts.
    private void tidy() {
        OffsetRun before = null;
        lockedCount = 0;
        finishedCount = 0;
        unorderedFrom = Long.MAX_VALUE;
        for (Iterator<OffsetRun> all = runs.values().iterator(); all.hasNext(); ) {
            OffsetRun run = all.next();
            if (run.state.isFinished() && before == null) {
                start = run.last + 1;
                all.remove();
                continue;
            }
            count(run);
            if (before != null && endAlike(before, run)) {
                before.last = run.last;
                all.remove();
            } else {
                assert run.first == (before == null ? start : before.last + 1) : run.batch();
                before = run;
            }
        }
    }

    private void count(OffsetRun run) {
        if (run.state.isFinished()) finishedCount += run.size();
        if (run.state != DeliveryState.ACQUIRED) return;
        lockedCount += run.size();
        if (scheduling.isOrderedByKey() && !run.isKeyKnown) unorderedFrom = Math.min(unorderedFrom, run.first);
    }

    private static boolean endAlike(OffsetRun one, OffsetRun next) {
        if (one.state.isFinished()) return next.state.isFinished();
        return one.state == DeliveryState.ARCHIVING && next.state == one.state && next.deliveries == one.deliveries;
    }
}
