package moldau.state.share;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntToLongFunction;
import moldau.state.share.DeliveryRules.LettersFor;
import moldau.wire.Errors;
import moldau.wire.Uuid;
import moldau.wire.WireWriter;

/// A large queue with one member, a leader and a share coordinator, and no faults but the restarts that a test asks
/// for. Its log is computed from the offsets. It checks that no job comes early, twice after it was accepted or
/// before an earlier job of its key, and that each record of the coordinator fits into a batch.
final class WorkedQueue {
    private static final SharePartitionKey KEY = new SharePartitionKey("g", Uuid.TWO, 0);
    private static final int BATCH_OVERHEAD_BYTES = 100;

    int size;
    int batchSize = 500;
    int recordBytesMax = 1 << 20;
    int copyBytes = 100;
    /// Null for jobs that have to be copied.
    UpcomingRecord.Place place;
    /// 0 for a job without a time.
    IntToLongFunction dueMs = _ -> 0;
    IntToLongFunction keys = _ -> RecordTraits.NO_KEY;
    boolean isCoordinatorWithoutBitmaps;
    long nowMs;
    /// What the time of day is ahead of the leader's timers.
    long skewMs;
    /// How many records of the log the leader has decoded.
    long decoded;
    SharePartition leader;
    final BitSet accepted = new BitSet();
    /// Since the last snapshot, as they are read from their bytes.
    final List<ShareStateRecord> stateLog = new ArrayList<>();

    private final DeliveryRules rules;
    private final QueueMemory.Account account;
    private final Map<Long, Integer> lastOfKey = new HashMap<>();
    private ShareCoordinator coordinator = coordinator();
    private int epoch;

    WorkedQueue(Scheduling scheduling, QueueMemory memory) {
        this.rules = new DeliveryRules(30_000, 5, 2_000, true, LettersFor.NONE, scheduling);
        this.account = memory.open();
        ask(new ShareStateRequest.Initialize(KEY, 1, 0));
        restart();
    }

    private ShareCoordinator coordinator() {
        return new ShareCoordinator(new ShareCoordinator.Pace(50, 1_000), _ -> 1, () -> recordBytesMax);
    }

    /// A new coordinator replays the bytes of the old one, and a new leader reads from it.
    void restart() {
        coordinator = coordinator();
        for (int at = 0; at < stateLog.size(); at++) coordinator.apply(stateLog.get(at), at);
        ShareStateResult stored = ask(new ShareStateRequest.Read(KEY, epoch += 1));
        leader = new SharePartition(stored.progress(), stored.roomBytes(), account);
    }

    private ShareStateResult ask(ShareStateRequest question) {
        var decision = coordinator.ask(question, nowMs);
        for (ShareStateRecord each : decision.records()) {
            var key = new WireWriter().begin();
            var value = new WireWriter().begin();
            each.writeKey(key);
            each.writeValue(value);
            assertTrue(key.size() + value.size() + BATCH_OVERHEAD_BYTES <= recordBytesMax, value.size() + " bytes");
            if (each instanceof ShareStateRecord.Snapshot) stateLog.clear();
            stateLog.add(ShareStateRecord.read(key.contiguous(), value.contiguous()));
            coordinator.apply(each, stateLog.size());
        }
        assertEquals(Errors.NONE, decision.answer().error());
        return decision.answer().withRoomBytes(
                isCoordinatorWithoutBitmaps ? ShareStateResult.NO_BITMAPS : decision.answer().roomBytes());
    }

    ShareProgress stored() {
        return ask(new ShareStateRequest.Summarize(KEY)).progress();
    }

    QueueLimit limit() {
        return leader.limit(rules);
    }

    /// Accepts jobs until none can be delivered at this time, and returns how many those were.
    int work() {
        int before = accepted.cardinality();
        while (hasWork()) {
            say(fetch(), Acknowledgement.Kind.ACCEPT);
            write();
        }
        return accepted.cardinality() - before;
    }

    boolean hasWork() {
        leader.expire(rules, nowMs);
        if (leader.dueUpcomingBytes(rules) > 0) return true;
        long next = leader.nextOffset(rules);
        return next != SharePartition.NOTHING && next < size;
    }

    List<StateBatch> fetch() {
        var acquisition = new Acquisition(leader, rules, new Acquisition.Demand("m", 500, false, 500), size, nowMs);
        for (long next = acquisition.nextOffset(); next >= 0 && next < size; next = acquisition.nextOffset()) {
            long first = next - next % batchSize;
            acquisition.offer(first, Math.min(size, first + batchSize) - 1, new ComputedRecords(at -> {
                decoded++;
                return traits(at);
            }, copyBytes, place));
        }
        acquisition.takeUpcoming(Integer.MAX_VALUE, true, new ComputedRecords(this::traits, copyBytes, place));
        for (StateBatch each : acquisition.acquired()) {
            for (int at = (int) each.first(); at <= each.last(); at++) checkDelivery(at);
        }
        return acquisition.acquired();
    }

    private RecordTraits traits(long offset) {
        long timeMs = dueMs.applyAsLong((int) offset);
        return new RecordTraits(
                offset, keys.applyAsLong((int) offset), timeMs == 0 ? -1 : timeMs, timeMs - nowMs - skewMs, false);
    }

    private void checkDelivery(int at) {
        assertTrue(dueMs.applyAsLong(at) <= nowMs + skewMs, () -> at + " comes early");
        assertFalse(accepted.get(at), () -> at + " comes again");
        long key = keys.applyAsLong(at);
        Integer before = key == RecordTraits.NO_KEY ? null : lastOfKey.put(key, at);
        assertTrue(before == null || before == at || before < at && accepted.get(before), () -> at + " is not next");
    }

    void say(List<StateBatch> jobs, Acknowledgement.Kind kind) {
        var said = jobs.stream().map(each -> new Acknowledgement(each.first(), each.last(), kind)).toList();
        assertNull(leader.acknowledge("m", said, rules, nowMs));
        if (kind != Acknowledgement.Kind.ACCEPT) return;
        for (StateBatch each : jobs) accepted.set((int) each.first(), (int) each.last() + 1);
    }

    void write() {
        if (!leader.hasChanged()) return;
        leader.written(ask(new ShareStateRequest.Write(KEY, 1, epoch, leader.takeChange())).roomBytes());
    }
}
