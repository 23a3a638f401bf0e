package moldau.log;

import java.util.ArrayList;
import java.util.List;
import moldau.base.NotReplayed;
import moldau.base.Replayed;
import moldau.wire.batch.Batch;

/// What one log knows of one producer: its epoch, its newest batches, its open transaction.
///
/// Of batches the newest five are kept, so that each of the five that a client may have in flight
/// is known again when it comes twice (KIP-98, KAFKA-5494).
final class Producer {
    static final int BATCHES_MAX = 5;
    static final int NONE = -1;

    final long id;
    short epoch = NONE;
    int coordinatorEpoch = NONE;
    long lastTimestampMs = NONE;
    /// First offset of the open transaction, or -1.
    long transactionStart = NONE;
    /// The gather in which it was changed last, see [Producers].
    @NotReplayed("It serves only to undo a write.")
    long changedIn = NONE;
    /// How often the log's producers had been frozen when this object was made. After one more time it must not change.
    @NotReplayed("It says only who shares the object.")
    int freezes;

    @NotReplayed("Earlier batches without a sequence are not stored.")
    private int count;
    /// Where the oldest batch kept stands in the rings.
    @NotReplayed("The ring may begin at another slot.")
    private int oldest;
    @NotReplayed("The ring may begin at another slot.")
    private final int[] lastSequences = new int[BATCHES_MAX];
    @NotReplayed("The ring may begin at another slot.")
    private final int[] offsetDeltas = new int[BATCHES_MAX];
    @NotReplayed("The ring may begin at another slot.")
    private final long[] lastOffsets = new long[BATCHES_MAX];
    @NotReplayed("The ring may begin at another slot.")
    private final long[] timestamps = new long[BATCHES_MAX];

    Producer(long id) {
        this.id = id;
    }

    boolean hasBatches() {
        return count > 0;
    }

    int batchCount() {
        return count;
    }

    @Replayed
    int lastSequence() {
        return count == 0 ? NONE : lastSequences[slot(count - 1)];
    }

    @Replayed
    long lastOffset() {
        return count == 0 ? NONE : lastOffsets[slot(count - 1)];
    }

    /// Whether all its batches are known to be below `offset`.
    boolean isBelow(long offset) {
        return count > 0 && lastOffset() < offset;
    }

    @Replayed
    int lastOffsetDelta() {
        return count == 0 ? 0 : offsetDeltas[slot(count - 1)];
    }

    /// A batch that is remembered.
    record Kept(int lastSequence, long lastOffset, int offsetDelta,
            @NotReplayed("A snapshot lowers it to that of the producer's last batch.") long timestampMs) {}

    /// The batches before the last one that a client could send again, the oldest first.
    @Replayed
    List<Kept> earlierBatches() {
        if (count <= 1) return List.of();
        var earlier = new ArrayList<Kept>(count - 1);
        for (int i = 0; i < count - 1; i++) {
            int slot = slot(i);
            if (lastSequences[slot] == NONE) continue;
            earlier.add(new Kept(lastSequences[slot], lastOffsets[slot], offsetDeltas[slot], timestamps[slot]));
        }
        return earlier;
    }

    /// Takes over a new epoch; what was sent in another is forgotten.
    void epoch(short newEpoch) {
        if (epoch == newEpoch) return;
        epoch = newEpoch;
        count = 0;
        oldest = 0;
    }

    void add(int lastSequence, long lastOffset, int offsetDelta, long timestampMs) {
        if (count == BATCHES_MAX) {
            oldest = (oldest + 1) % BATCHES_MAX;
            count--;
        }
        int slot = slot(count);
        lastSequences[slot] = lastSequence;
        lastOffsets[slot] = lastOffset;
        offsetDeltas[slot] = offsetDelta;
        timestamps[slot] = timestampMs;
        lastTimestampMs = timestampMs;
        count++;
    }

    /// Whether one of the remembered batches ends in `[from, to)`.
    boolean hasBatchIn(long from, long to) {
        for (int i = 0; i < count; i++) if (lastOffsets[slot(i)] >= from && lastOffsets[slot(i)] < to) return true;
        return false;
    }

    /// The earlier batch that `batch` repeats, or null.
    Appended.Duplicate repeated(Batch batch) {
        if (batch.producerEpoch() != epoch) return null;
        for (int i = 0; i < count; i++) {
            int slot = slot(i);
            boolean same = lastSequences[slot] == batch.lastSequence()
                && offsetDeltas[slot] == batch.lastOffsetDelta();
            if (same) {
                long base = lastOffsets[slot] - offsetDeltas[slot];
                return new Appended.Duplicate(base, lastOffsets[slot], timestamps[slot]);
            }
        }
        return null;
    }

    private int slot(int i) {
        return (oldest + i) % BATCHES_MAX;
    }

    Producer copy() {
        var copy = new Producer(id);
        copy.copyFrom(this);
        return copy;
    }

    void copyFrom(Producer other) {
        epoch = other.epoch;
        coordinatorEpoch = other.coordinatorEpoch;
        lastTimestampMs = other.lastTimestampMs;
        transactionStart = other.transactionStart;
        count = other.count;
        oldest = other.oldest;
        System.arraycopy(other.lastSequences, 0, lastSequences, 0, BATCHES_MAX);
        System.arraycopy(other.offsetDeltas, 0, offsetDeltas, 0, BATCHES_MAX);
        System.arraycopy(other.lastOffsets, 0, lastOffsets, 0, BATCHES_MAX);
        System.arraycopy(other.timestamps, 0, timestamps, 0, BATCHES_MAX);
    }
}
