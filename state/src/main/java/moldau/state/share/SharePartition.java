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
/// is available again.
public final class SharePartition {
    /// No offset.
    public static final long NOTHING = -1;

    /// By their first offsets, without holes from `start` to `end`.
    private final TreeMap<Long, OffsetRun> runs = new TreeMap<>();
    private final List<StateBatch> changes = new ArrayList<>();
    private long start;
    private long end;
    /// No lock ends earlier.
    private long expiryMs = Machine.NEVER;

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
        for (OffsetRun each : reaching(from)) {
            if (each.state == DeliveryState.AVAILABLE) return Math.max(from, each.first);
        }
        return room(rules) > 0 ? end : NOTHING;
    }

    /// How many records that were never delivered may be.
    long room(DeliveryRules rules) {
        return rules.locksMax() - (end - start);
    }

    long end() {
        return end;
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
        runs.put(end, run);
        end = last + 1;
        return run;
    }

    /// Makes the last run reach up to `last`.
    void prolong(OffsetRun run, long last) {
        assert run.last + 1 == end && last >= end : run.last + ", " + last;
        run.last = last;
        run.lotSize = run.size();
        end = last + 1;
    }

    void lock(OffsetRun run, String member, long untilMs) {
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
                    case RELEASE -> release(run, rules);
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
    public void releaseAll(String member, DeliveryRules rules) {
        for (OffsetRun each : runs.values()) {
            if (each.state == DeliveryState.ACQUIRED && each.owner.equals(member)) release(each, rules);
        }
        tidy();
    }

    /// Ends the locks whose time is up.
    public void expire(DeliveryRules rules, long nowMs) {
        if (nowMs < expiryMs) return;
        expiryMs = Machine.NEVER;
        for (OffsetRun each : runs.values()) {
            if (each.state != DeliveryState.ACQUIRED) continue;
            if (each.lockedUntilMs <= nowMs) release(each, rules);
            else expiryMs = Math.min(expiryMs, each.lockedUntilMs);
        }
        tidy();
    }

    /// When [#expire] is wanted; perhaps earlier than a lock ends, never later.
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
        long finished = 0;
        for (OffsetRun each : runs.values()) if (each.state.isFinished()) finished += each.size();
        var change = new ShareProgress(
                start, Math.clamp(finished, 0, Integer.MAX_VALUE), StateBatch.merged(changes, start));
        changes.clear();
        return change;
    }

    /// Whether nothing would be lost if this were dropped and read anew.
    public boolean isAtRest() {
        for (OffsetRun each : runs.values()) {
            if (each.state == DeliveryState.ACQUIRED || each.state == DeliveryState.ARCHIVING) return false;
        }
        return !hasChanged();
    }

    private void release(OffsetRun run, DeliveryRules rules) {
        if (run.deliveries >= rules.deliveriesMax()) giveUp(run, rules);
        else settle(run, DeliveryState.AVAILABLE);
    }

    private void giveUp(OffsetRun run, DeliveryRules rules) {
        settle(run, rules.keepsDeadLetters() ? DeliveryState.ARCHIVING : DeliveryState.ARCHIVED);
    }

    private void settle(OffsetRun run, DeliveryState state) {
        assert !run.state.isFinished() : run.batch();
        run.state = state;
        run.owner = null;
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

    /// Moves the start over what is finished, and makes one of finished runs in a row.
    private void tidy() {
        OffsetRun before = null;
        for (Iterator<OffsetRun> all = runs.values().iterator(); all.hasNext(); ) {
            OffsetRun run = all.next();
            if (run.state.isFinished() && before == null) {
                start = run.last + 1;
                all.remove();
            } else if (run.state.isFinished() && before.state.isFinished()) {
                before.last = run.last;
                all.remove();
            } else {
                assert run.first == (before == null ? start : before.last + 1) : run.batch();
                before = run;
            }
        }
    }
}
