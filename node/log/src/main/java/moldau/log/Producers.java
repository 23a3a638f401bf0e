package moldau.log;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import moldau.base.NotReplayed;
import moldau.base.Replayed;
import moldau.base.fault.Malformed;
import moldau.wire.batch.Batch;
import moldau.wire.batch.ControlType;
import moldau.wire.batch.EndMarker;
import moldau.wire.batch.ProducerReset;
import moldau.wire.batch.Records;
import moldau.wire.batch.Sequence;

/// What one log knows of its idempotent and transactional producers (KIP-98).
///
/// State runs ahead of the file while batches are gathered for one write. So that a full disk can
/// take that back, each producer changed in a gather is saved at its first change; [#keep] forgets
/// the savings, [#revert] restores them. Neither allocates once warm.
public final class Producers {
    /// In place of the coordinator's epoch, for a transaction of a cluster that is gone.
    static final int FOREIGN_COORDINATOR = -2;
    private static final int SLOTS_MIN = 8;
    /// A replay does not look for expired producers among fewer than these.
    private static final int REPLAYED_FEW = 256;
    /// The producers of a replay's latest batches may be about to retry them, however old their timestamps are.
    private static final int REPLAYED_RECENT_BATCHES = 128;
    /// One turn of an event loop looks at this many slots for expired producers.
    private static final int EXPIRY_SLOTS = 16_384;

    /// Open addressing, linear probing; a power of two, at most half full.
    @NotReplayed("Their order depends on who came and went.")
    private Producer[] slots = new Producer[SLOTS_MIN];
    private int count;
    @NotReplayed("It says only who shares the producers.")
    private int freezes;
    /// The slot at which an unfinished expiry goes on.
    @NotReplayed("It is a job's progress.")
    private int expiryAt;

    @NotReplayed("It follows from the producers and the high watermark.")
    final Transactions transactions = new Transactions();
    /// Null until a marker is read.
    @NotReplayed("It is scratch memory.")
    private Records records;

    @NotReplayed("It serves only to undo a write.")
    private long gather;
    @NotReplayed("It serves only to undo a write.")
    private Producer[] saved = new Producer[0];
    @NotReplayed("It serves only to undo a write.")
    private boolean[] wasNew = new boolean[0];
    @NotReplayed("It serves only to undo a write.")
    private Producer[] changed = new Producer[0];
    private int changes;
    private boolean isResetGathered;
    /// With so many producers, a replay forgets the expired ones.
    @NotReplayed("Only a replay uses it.")
    private int replayedMax = REPLAYED_FEW;

    Producers() {}

    public int count() {
        return count;
    }

    void clear() {
        slots = new Producer[SLOTS_MIN];
        count = 0;
        keep();
        transactions.clear();
    }

    /// Forgets producers that wrote nothing for `expirationMs` and have no open transaction.
    ///
    /// @return false if there are too many for one call, and the next one goes on with the rest
    public boolean expire(long nowMs, long expirationMs) {
        assert changes == 0 : changes;
        for (int end = Math.min(slots.length, expiryAt + EXPIRY_SLOTS); expiryAt < end;) {
            Producer producer = slots[expiryAt];
            boolean idle = producer != null && nowMs - producer.lastTimestampMs >= expirationMs;
            // A removal can move another producer into the same slot.
            if (idle && producer.transactionStart < 0) remove(producer.id);
            else expiryAt++;
        }
        if (expiryAt < slots.length) return false;
        expiryAt = 0;
        return true;
    }

    /// Captures them at the cost of copying one array.
    FrozenProducers freeze() {
        Producer[] frozen = slots.clone();
        freezes++;
        // The changes of this gather may still be taken back, in place.
        for (int i = 0; i < changes; i++) {
            frozen[place(frozen, changed[i].id)] = changed[i].copy();
            changed[i].freezes = freezes;
        }
        return new FrozenProducers(frozen, count);
    }

    /// The same state for another log, at the cost of copying one array. Each copies a producer before it changes it.
    Producers fork() {
        assert changes == 0 : changes;
        var fork = new Producers();
        fork.slots = slots.clone();
        fork.count = count;
        fork.freezes = ++freezes;
        transactions.owners().forEach(fork.transactions::open);
        fork.transactions.addEnded(transactions);
        return fork;
    }

    /// As [#keep], after a batch that was read from the log. A segment can be much older than the expiration, and
    /// the heap may not hold all producers that ever wrote to it.
    ///
    /// Nobody is forgotten after the first batch that has not expired: whoever follows it has written lately, even
    /// with old timestamps.
    ///
    /// @param expiredMs producers expire whose last timestamp is not after this
    void replayed(Batch batch, long expiredMs) {
        keep();
        if (batch.maxTimestamp() > expiredMs) replayedMax = Integer.MAX_VALUE;
        if (count < replayedMax) return;
        for (Producer producer : sorted()) {
            boolean idle = producer.lastTimestampMs <= expiredMs
                && gather - producer.changedIn > REPLAYED_RECENT_BATCHES;
            if (idle && producer.transactionStart < 0) remove(producer.id);
        }
        replayedMax = Math.max(REPLAYED_FEW, count + count / 4);
    }

    /// Whether `producerId` has a transaction open here at `epoch`.
    public boolean hasOpenTransaction(long producerId, short epoch) {
        Producer producer = find(producerId);
        return producer != null && producer.transactionStart >= 0 && producer.epoch == epoch;
    }

    /// Whether a transaction is open that was restored from remote storage, and that no coordinator will ever end.
    public boolean hasForeignTransactions() {
        return Arrays.stream(slots).anyMatch(each -> each != null && each.coordinatorEpoch == FOREIGN_COORDINATOR);
    }

    /// The timestamp of the latest record of the transaction that has been open longest; -1 if none is open.
    public long oldestTransactionTimestampMs() {
        List<Producer> open = transactions.owners();
        return open.isEmpty() ? -1 : open.getFirst().lastTimestampMs;
    }

    /// The ids of the producers whose open transaction has a record at or above `offset`.
    public Set<Long> withOpenRecordsFrom(long offset) {
        var ids = new HashSet<Long>();
        for (Producer producer : transactions.owners()) if (!producer.isBelow(offset)) ids.add(producer.id);
        return ids;
    }

    /// The highest offset that is known to hold a record of any producer; -1 if there is none.
    public long newestOffset() {
        return Arrays.stream(slots).filter(Objects::nonNull)
                .mapToLong(each -> Math.max(each.lastOffset(), each.transactionStart)).max().orElse(Producer.NONE);
    }

    /// Whether any producer [Producer#hasBatchIn] that range.
    boolean hasBatchIn(long from, long to) {
        return Arrays.stream(slots).anyMatch(each -> each != null && each.hasBatchIn(from, to));
    }

    /// The newest epoch of `producerId` seen here; -1 if it is not known.
    public short epoch(long producerId) {
        Producer producer = find(producerId);
        return producer == null ? Producer.NONE : producer.epoch;
    }

    /// Calls `each` for every producer known, by rising id, as DescribeProducers shows them.
    public void forEach(Each each) {
        for (Producer producer : sorted()) each.producer(state(producer));
    }

    /// The producers that have a transaction open, by rising id.
    public List<State> inTransaction() {
        return transactions.owners().stream().map(Producers::state).sorted(Comparator.comparingLong(State::producerId))
                .toList();
    }

    private static State state(Producer of) {
        return new State(of.id, of.epoch, of.lastSequence(), of.lastTimestampMs, of.coordinatorEpoch,
                of.transactionStart);
    }

    @FunctionalInterface
    public interface Each {
        void producer(State state);
    }

    /// @param transactionStart first offset of the open transaction, or -1
    public record State(
            long producerId, short epoch, int lastSequence, long lastTimestampMs,
            int coordinatorEpoch, long transactionStart) {}

    /// Whether a leader may append `batch`, which has a producer id.
    ///
    /// @return null if so, else why not
    /// @throws Malformed if a marker's record is not well-formed
    Appended check(Batch batch, Origin origin) {
        Producer producer = find(batch.producerId());
        if (batch.isControl()) {
            EndMarker marker = marker(batch);
            return marker == null ? null : checkMarker(producer, marker, batch);
        }
        if (producer == null) return null;
        if (origin == Origin.CLIENT) {
            Appended.Duplicate repeated = producer.repeated(batch);
            if (repeated != null) return repeated;
        }
        if (batch.producerEpoch() < producer.epoch) {
            return new Appended.StaleProducerEpoch(producer.epoch, batch.producerEpoch());
        }
        if (origin == Origin.CLIENT) {
            int expected = expectedSequence(producer, batch.producerEpoch());
            if (expected != Producer.NONE && expected != batch.baseSequence()) {
                return new Appended.OutOfOrder(expected, batch.baseSequence());
            }
        }
        if (producer.transactionStart >= 0 && !batch.isTransactional()) {
            return new Appended.Invalid(Appended.Invalid.Kind.TRANSACTION,
                "producer " + producer.id + " has an open transaction but wrote outside it");
        }
        return null;
    }

    private static int expectedSequence(Producer producer, short epoch) {
        if (producer.epoch == Producer.NONE) return Producer.NONE;
        if (epoch != producer.epoch || producer.lastSequence() < 0) return 0;
        return Sequence.plus(producer.lastSequence(), 1);
    }

    private static Appended checkMarker(Producer producer, EndMarker marker, Batch batch) {
        if (producer == null) return null;
        if (batch.producerEpoch() < producer.epoch) {
            return new Appended.StaleProducerEpoch(producer.epoch, batch.producerEpoch());
        }
        if (marker.coordinatorEpoch() < producer.coordinatorEpoch) {
            return new Appended.Invalid(Appended.Invalid.Kind.COORDINATOR_FENCED,
                "marker of coordinator epoch " + marker.coordinatorEpoch() + ", known is "
                    + producer.coordinatorEpoch);
        }
        return null;
    }

    /// Notes `batch`, whose offsets are final and which may have a producer id. Checks nothing: it
    /// is part of the log.
    ///
    /// @param passedBefore see [KnownProducers#passedBefore]
    /// @return the transaction it aborted, or null
    AbortedTransaction take(Batch batch, long passedBefore) {
        if (ProducerReset.is(batch)) forgetAll();
        if (!batch.hasProducerId()) return null;
        if (batch.isControl()) return takeMarker(batch, passedBefore);
        Producer producer = changing(batch.producerId());
        if (!batch.isTransactional() && producer.transactionStart >= 0) {
            // Only a leader that does not know the transaction accepts this batch. After a failover it can come from
            // another producer with the same id, so it neither belongs to the transaction nor tells its outcome.
            if (!producer.isBelow(passedBefore)) return null;
            ended(producer, batch, passedBefore);
        }
        producer.epoch(batch.producerEpoch());
        int lastSequence = batch.baseSequence() < 0 ? Producer.NONE : batch.lastSequence();
        producer.add(lastSequence, batch.lastOffset(), batch.lastOffsetDelta(),
            batch.maxTimestamp());
        // A bare header is what compaction left of a transaction that has ended; its marker may be gone.
        boolean begins = batch.isTransactional() && batch.recordCount() > 0 && producer.transactionStart < 0;
        if (begins) opened(producer, batch.baseOffset());
        return null;
    }

    /// Transactions that have ended still hold back the last stable offset until their markers are committed.
    private void forgetAll() {
        slots = new Producer[SLOTS_MIN];
        count = 0;
        keep();
        transactions.revert(Long.MAX_VALUE);
        isResetGathered = true;
    }

    /// Whether [#revert] cannot restore the state, because a [ProducerReset] is among the gathered batches.
    boolean isResetGathered() {
        return isResetGathered;
    }

    private AbortedTransaction takeMarker(Batch batch, long passedBefore) {
        EndMarker marker = markerOrNull(batch);
        if (marker == null) return null;
        Producer producer = changing(batch.producerId());
        producer.epoch(batch.producerEpoch());
        producer.coordinatorEpoch = marker.coordinatorEpoch();
        producer.lastTimestampMs = batch.maxTimestamp();
        long start = producer.transactionStart;
        if (start < 0) return null;
        long stable = ended(producer, batch, passedBefore);
        if (marker.committed()) return null;
        return new AbortedTransaction(producer.id, start, batch.lastOffset(), stable);
    }

    /// What is in the log counts, even if it makes no sense: it ends nothing then.
    private EndMarker markerOrNull(Batch batch) {
        try {
            return marker(batch);
        } catch (Malformed _) {
            return null;
        }
    }

    /// @return null if the batch ends no transaction: another kind, or one that the cleaner emptied
    private EndMarker marker(Batch batch) {
        if (records == null) records = new Records();
        if (!records.over(batch).next()) return null;
        ControlType type = ControlType.of(records.key());
        return type != null && type.isEndMarker() ? EndMarker.of(type, records.value()) : null;
    }

    void opened(Producer producer, long start) {
        producer.transactionStart = start;
        transactions.open(producer);
    }

    /// @return as [Transactions#end]
    private long ended(Producer producer, Batch by, long passedBefore) {
        long start = producer.transactionStart;
        producer.transactionStart = Producer.NONE;
        return transactions.end(start, by.lastOffset(), passedBefore);
    }

    /// The transactions that are open have ended, without a marker that could say so.
    void endTransactions() {
        for (Producer producer : slots) if (producer != null) producer.transactionStart = Producer.NONE;
        transactions.clear();
    }

    /// What was gathered is written.
    void keep() {
        changes = 0;
        gather++;
        isResetGathered = false;
    }

    /// What was gathered will not be written: the log ends at `endOffset`.
    void revert(long endOffset) {
        List<Producer> perhapsOpen = transactions.owners();
        for (int i = changes - 1; i >= 0; i--) {
            if (wasNew[i]) remove(changed[i].id);
            else changed[i].copyFrom(saved[i]);
            perhapsOpen.add(changed[i]);
        }
        keep();
        transactions.revert(endOffset);
        for (Producer producer : perhapsOpen) {
            if (producer.transactionStart >= 0 && find(producer.id) == producer) transactions.open(producer);
        }
    }

    private Producer changing(long id) {
        Producer producer = find(id);
        boolean isNew = producer == null;
        if (isNew) producer = known(id);
        if (producer.freezes != freezes) producer = unshared(producer);
        if (producer.changedIn == gather) return producer;
        producer.changedIn = gather;
        if (changes == saved.length) {
            int length = Math.max(4, 2 * changes);
            saved = Arrays.copyOf(saved, length);
            changed = Arrays.copyOf(changed, length);
            wasNew = Arrays.copyOf(wasNew, length);
        }
        if (!isNew) {
            if (saved[changes] == null) saved[changes] = new Producer(Producer.NONE);
            saved[changes].copyFrom(producer);
        }
        changed[changes] = producer;
        wasNew[changes] = isNew;
        changes++;
        return producer;
    }

    private Producer unshared(Producer shared) {
        Producer copy = shared.copy();
        copy.freezes = freezes;
        put(copy);
        if (copy.transactionStart >= 0) transactions.replace(shared, copy);
        return copy;
    }

    Producer find(long id) {
        return slots[place(slots, id)];
    }

    /// The producer, made if it was not known.
    Producer known(long id) {
        Producer producer = find(id);
        if (producer != null) return producer;
        if (2 * (count + 1) > slots.length) grow();
        producer = new Producer(id);
        producer.freezes = freezes;
        put(producer);
        count++;
        return producer;
    }

    private void put(Producer producer) {
        slots[place(slots, producer.id)] = producer;
    }

    private void grow() {
        Producer[] before = slots;
        slots = new Producer[2 * before.length];
        for (Producer producer : before) {
            if (producer != null) put(producer);
        }
    }

    private void remove(long id) {
        int at = place(slots, id);
        slots[at] = null;
        count--;
        // What probed past the hole moves back into it.
        for (int next = at + 1 & slots.length - 1; slots[next] != null; next = next
            + 1 & slots.length - 1) {
            Producer moved = slots[next];
            slots[next] = null;
            put(moved);
        }
    }

    /// The slot that holds the producer, or the empty one that it would get.
    static int place(Producer[] slots, long id) {
        int at = (int) (id * 0x9E3779B97F4A7C15L >>> 40) & slots.length - 1;
        while (slots[at] != null && slots[at].id != id) at = at + 1 & slots.length - 1;
        return at;
    }

    @Replayed
    Producer[] sorted() {
        return new FrozenProducers(slots, count).sorted();
    }

    void checkInvariants() {
        int seen = 0;
        for (Producer producer : slots) {
            if (producer == null) continue;
            seen++;
            assert find(producer.id) == producer : producer.id;
            assert producer.batchCount() <= Producer.BATCHES_MAX : producer.id;
        }
        assert seen == count : seen;
    }
}
