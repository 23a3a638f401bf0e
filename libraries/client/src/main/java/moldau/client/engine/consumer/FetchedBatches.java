package moldau.client.engine.consumer;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import moldau.base.fault.Malformed;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.wire.Errors;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Batches;
import moldau.wire.batch.ControlType;
import moldau.wire.batch.Records;
import moldau.wire.batch.TooLargeToUnpack;
import moldau.wire.message.FetchResponse.AbortedTxn;

/// Batches of one partition that were fetched, opened one at a time as records are asked for. They have the
/// [Shape] that whoever reads gives them.
///
/// Under read_committed the broker sends what was aborted too, with a list of it: a producer's
/// records are left out from the first offset listed until its abort marker (KIP-98).
public final class FetchedBatches<R> {
    /// Records that have their shape before they are asked for. More would outlive young collections.
    private static final int OPENED_MAX = 256;
    /// The same limit in bytes, because a small batch can decompress to any size.
    private static final int OPENED_BYTES_MAX = 128 << 10;

    private final TopicPartition partition;
    private final Batches batches;
    private final long startOffset;
    private final long endOffset;
    private final boolean checkCrcs;
    private final ArrayList<AbortedTxn> aborted;
    private final Set<Long> aborting = new HashSet<>();
    private final HandedOut<R> handedOut;
    /// Null if whole batches are handed out.
    private final Shape<R> shape;
    /// The same shape if it limits memory; else null.
    private final BoundedShape<R> bounded;
    /// What the batch that is open has from `startOffset` on, and where each lies; `next` is handed out next.
    private final ArrayList<R> opened = new ArrayList<>();
    private long[] offsets = new long[16];
    private int next;
    /// Stands in the batch that is open, if that is read piece by piece and has more; else null.
    private Records unfinished;
    /// Of that batch: the least offset that the next record may have, and how many are to come.
    private long least;
    private int unread;
    /// Whether the rest of that batch cannot be unpacked within the limit of a [BoundedShape].
    private boolean isTooLarge;
    /// Why the record after those has no shape; null if there is none such.
    private Throwable shapeless;
    private long shapelessOffset;
    private boolean isToShapeAgain;
    /// Of the whole batches that came.
    private long size;
    private long recordCount;
    private long bytesOpened;
    private int leaderEpoch = ReadPosition.NO_EPOCH;
    private long position;
    private long positionAfterOpened;
    /// After the batch before; no checksum covers a base offset.
    private long batchEnd;
    /// Null if the bytes are not of a fetch of the consumer.
    private AnswerArray array;

    /// @param bytes owned from now on
    /// @param startOffset records before it are left out
    /// @param aborted null unless only committed records are wanted
    public FetchedBatches(TopicPartition partition, ByteBuffer bytes, long startOffset, List<AbortedTxn> aborted,
            boolean checkCrcs, HandedOut<R> handedOut) {
        this.handedOut = handedOut;
        this.shape = handedOut instanceof HandedOut.AsRecords<R> records ? records.shape() : null;
        this.bounded = shape instanceof BoundedShape<R> it ? it : null;
        this.partition = partition;
        this.startOffset = startOffset;
        this.checkCrcs = checkCrcs;
        this.position = startOffset;
        this.positionAfterOpened = startOffset;
        this.aborted = new ArrayList<>(aborted == null ? List.of() : aborted);
        this.aborted.sort((one, two) -> Long.compare(one.firstOffset(), two.firstOffset()));
        this.endOffset = end(bytes, startOffset);
        this.batches = new Batches().over(bytes);
    }

    private long end(ByteBuffer bytes, long startOffset) {
        long end = startOffset;
        var scan = new Batches().over(bytes.duplicate());
        try {
            while (scan.next()) {
                Batch batch = scan.batch();
                end = Math.max(end, batch.nextOffset());
                size += batch.size();
                if (!batch.isControl()) recordCount += Math.max(0, batch.recordCount());
            }
        } catch (Malformed _) {
            // Whoever comes to it is told so.
            end = Math.max(end, startOffset + 1);
        }
        return end;
    }

    void liesIn(AnswerArray answer) {
        answer.hold();
        array = answer;
    }

    AnswerArray array() {
        return array;
    }

    /// Nothing is read after this.
    void release() {
        if (array != null) array.release();
        array = null;
    }

    long size() {
        return size;
    }

    long recordCount() {
        return recordCount;
    }

    /// The size of the records that were unpacked since this was last asked.
    long takeBytesOpened() {
        long bytes = bytesOpened;
        bytesOpened = 0;
        return bytes;
    }

    /// Gives the record that had no shape another chance: what failed, such as a registry of schemas, may be back.
    void shapeAgain() {
        assert shapeless != null && next == opened.size() : "nothing stands in the way";
        shapeless = null;
        isToShapeAgain = true;
    }

    boolean isInBatch() {
        return unfinished != null;
    }

    /// Whether a batch has been opened, and not all of its records have been handed out.
    boolean hasOpenBatch() {
        return unfinished != null || next < opened.size();
    }

    /// Where to fetch on.
    long endOffset() {
        return endOffset;
    }

    /// Where the record that comes next is, or would be.
    public long position() {
        return position;
    }

    /// @param records to open batches with; nobody else may use it until the last record of a batch has been opened
    /// @return null at the end
    public R next(Records records) {
        while (next == opened.size()) {
            if (shapeless != null) {
                position = shapelessOffset;
                throw new Shapeless(shapeless);
            }
            if (isToShapeAgain) {
                isToShapeAgain = false;
                read(batches.batch(), shapelessOffset, records);
                continue;
            }
            if (unfinished != null) {
                if (bounded != null) readOne(batches.batch(), position, unfinished);
                else readOn(batches.batch(), position, unfinished);
                continue;
            }
            position = positionAfterOpened;
            if (!nextBatch()) return null;
            open(batches.batch(), records);
        }
        R record = opened.get(next);
        assert offsets[next] >= position : "offset " + offsets[next] + " of " + partition + " would come twice";
        boolean isLast = next == opened.size() - 1 && shapeless == null && unfinished == null;
        position = isLast ? positionAfterOpened : offsets[next] + 1;
        if (++next == opened.size()) {
            // The partition may wait long for its next turn.
            opened.clear();
            next = 0;
        }
        return record;
    }

    /// Of the batch that the position has last moved in, be it one that was left out.
    int leaderEpoch() {
        return leaderEpoch;
    }

    /// A record that has no shape, so that nothing after it is read.
    static final class Shapeless extends RuntimeException {
        private static final long serialVersionUID = 1;

        private Shapeless(Throwable why) {
            super(why.getMessage(), why, false, false);
        }
    }

    private boolean nextBatch() {
        try {
            return batches.next();
        } catch (Malformed e) {
            throw new Refused(Errors.CORRUPT_MESSAGE, partition.toString(),
                    "the data at offset " + position + " is not a valid batch: " + e.getMessage());
        }
    }

    private void open(Batch batch, Records records) {
        if (batch.baseOffset() < batchEnd) throw corrupt(batch, "others came before it");
        // Before anything is believed that it says: a damaged one may seem to end before it does.
        if (checkCrcs && !batch.isIntact()) throw corrupt(batch, "its checksum is wrong");
        batchEnd = batch.nextOffset();
        positionAfterOpened = Math.max(position, batch.nextOffset());
        if (batch.nextOffset() <= startOffset) return;
        leaderEpoch = batch.leaderEpoch();
        if (isLeftOut(batch, records)) return;
        if (handedOut instanceof HandedOut.AsBatches<R> whole) {
            opened.add(whole.shape().of(partition, upgraded(batch, records)));
            offsets[0] = batch.lastOffset();
            bytesOpened += batch.size();
        } else {
            read(batch, startOffset, records);
        }
    }

    private Batch upgraded(Batch batch, Records records) {
        try {
            return records.upgraded(batch);
        } catch (Malformed e) {
            throw corrupt(batch, e.getMessage());
        }
    }

    /// Gives the records of a batch their shape, from an offset on.
    private void read(Batch batch, long from, Records records) {
        assert opened.isEmpty() : "records of the batch before are left";
        isTooLarge = false;
        try {
            // A compressed message of the formats 0 and 1 has neither number in its header.
            least = records.over(batch).baseOffset();
            unread = records.count();
            if (bounded != null) readOne(batch, from, records);
            else readOn(batch, from, records);
        } catch (TooLargeToUnpack e) {
            if (bounded == null) throw corrupt(batch, e.getMessage());
            least = batch.baseOffset();
            isTooLarge = true;
            passOffset(batch, from, records);
        } catch (Malformed e) {
            throw corrupt(batch, e.getMessage());
        }
    }

    private void readOn(Batch batch, long from, Records records) {
        unfinished = null;
        long pieceEnd = bytesOpened + OPENED_BYTES_MAX;
        try {
            while (records.next()) {
                long offset = checkedOffset(batch, records);
                if (offset >= from && !open(batch, offset, records)) return;
                if (--unread > 0 && (opened.size() == OPENED_MAX || bytesOpened >= pieceEnd)) {
                    unfinished = records;
                    return;
                }
            }
        } catch (Malformed e) {
            throw corrupt(batch, e.getMessage());
        }
    }

    /// Gives the next record its shape, and unpacks it only if there is memory for it.
    private void readOne(Batch batch, long from, Records records) {
        unfinished = null;
        if (isTooLarge) {
            passOffset(batch, from, records);
            return;
        }
        try {
            for (int size = records.nextSize(); size >= 0; size = records.nextSize()) {
                boolean fits = admits(records, size, Math.max(from, least));
                if (shapeless != null) return;
                if (fits) records.next();
                else records.pass();
                long offset = checkedOffset(batch, records);
                unread--;
                if (offset < from) continue;
                if (!fits) add(bounded.passedOver(partition, batch, records), offset, size);
                else if (!open(batch, offset, records)) return;
                if (unread > 0) unfinished = records;
                return;
            }
        } catch (TooLargeToUnpack _) {
            isTooLarge = true;
            passOffset(batch, from, records);
        } catch (Malformed e) {
            throw corrupt(batch, e.getMessage());
        }
    }

    private void passOffset(Batch batch, long from, Records records) {
        long offset = Math.max(from, least);
        if (offset > batch.lastOffset()) return;
        add(bounded.ofLargeBatch(partition, offset, batch.size()), offset, 0);
        least = offset + 1;
        if (offset < batch.lastOffset()) unfinished = records;
    }

    private boolean admits(Records before, int size, long offset) {
        try {
            return bounded.admits(before, size);
        } catch (RuntimeException e) {
            shapeless = e;
            shapelessOffset = offset;
            return false;
        }
    }

    private long checkedOffset(Batch batch, Records at) {
        long offset = at.offset();
        if (offset < least || offset > batch.lastOffset()) throw corrupt(batch, "a record of it at offset " + offset);
        least = offset + 1;
        return offset;
    }

    private Refused corrupt(Batch batch, String why) {
        return new Refused(Errors.CORRUPT_MESSAGE, partition.toString(),
                "batch at offset " + batch.baseOffset() + " is corrupt: " + why);
    }

    private boolean isLeftOut(Batch batch, Records records) {
        while (!aborted.isEmpty() && aborted.getFirst().firstOffset() <= batch.lastOffset()) {
            aborting.add(aborted.removeFirst().producerId());
        }
        if (batch.isControl()) {
            if (aborting.contains(batch.producerId()) && isAbort(batch, records)) {
                aborting.remove(batch.producerId());
            }
            return true;
        }
        return batch.isTransactional() && aborting.contains(batch.producerId());
    }

    private boolean isAbort(Batch batch, Records records) {
        try {
            records.over(batch);
            return records.next() && ControlType.of(records.key()) == ControlType.ABORT;
        } catch (Malformed e) {
            throw corrupt(batch, e.getMessage());
        }
    }

    /// @return whether it has a shape; else nobody will come to those behind it
    private boolean open(Batch batch, long offset, Records at) {
        R record;
        try {
            record = shape.of(partition, batch, at);
        } catch (Malformed e) {
            throw e;
        } catch (Throwable e) {
            shapeless = e;
            shapelessOffset = offset;
            return false;
        }
        add(record, offset, at.size());
        return true;
    }

    private void add(R record, long offset, int size) {
        int index = opened.size();
        if (index == offsets.length) offsets = Arrays.copyOf(offsets, index * 2);
        offsets[index] = offset;
        opened.add(record);
        bytesOpened += size;
    }
}
