package moldau.broker.share;

import java.nio.ByteBuffer;
import moldau.base.Disk;
import moldau.base.fault.DiskFault;
import moldau.base.fault.Malformed;
import moldau.broker.partition.Partition;
import moldau.state.share.RecordTraits;
import moldau.state.share.UpcomingRecord;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Batches;
import moldau.wire.batch.Codec;
import moldau.wire.batch.Records;

/// Reads due records from their places in the log, for one fetch. It keeps the last batch open, because records with
/// the same delay become due in the order of the log.
final class UpcomingLoader implements UpcomingRecord.Loader, AutoCloseable {
    /// The time limit for one fetch's reads, because each record that has left the page cache costs a disk seek.
    private static final long TURN_MS = 20;

    private final Partition partition;
    private final TraitsReader traits;
    private final long deadlineNanos;
    private final Records single = Records.withinHeap();
    private final Records packed = Records.withinHeap();
    /// The log from the open batch on, and the header of that batch; null for none.
    private Disk.Slice slice;
    private Batch header;
    /// Walks the open batch if that is compressed; null until it is needed.
    private RecordTraits.Source unpacking;
    private long lastOffset;
    private long logBytes;
    private boolean hasMissed;

    UpcomingLoader(Partition partition, TraitsReader traits) {
        this.partition = partition;
        this.traits = traits;
        this.deadlineNanos = partition.shard().clock().nanosIn(TURN_MS);
    }

    @Override
    public UpcomingRecord.Loaded load(UpcomingRecord entry) {
        if (entry.copy() != null) {
            RecordTraits.Source copy = traits.of(new Batch().wrap(ByteBuffer.wrap(entry.copy())), single);
            return new UpcomingRecord.Loaded(copy.from(entry.offset()), entry.copy());
        }
        UpcomingRecord.Loaded loaded = fromLog(entry);
        hasMissed |= loaded == null;
        return loaded;
    }

    private UpcomingRecord.Loaded fromLog(UpcomingRecord entry) {
        try {
            if (!open(entry.offset())) return null;
            RecordTraits.Source source = header.codec() == Codec.NONE ? readAlone(entry.place()) : unpack(entry);
            RecordTraits record = source == null ? null : source.from(entry.offset());
            if (record == null || record.offset() != entry.offset()) return null;
            return new UpcomingRecord.Loaded(record, source.copy(Long.MAX_VALUE));
        } catch (Malformed | DiskFault _) {
            // The pass over the log that follows meets the same fault, and reports it.
            return null;
        }
    }

    /// @return false if the disk has no batch for the offset any more
    private boolean open(long offset) {
        if (header != null && header.baseOffset() <= offset && offset <= header.lastOffset()) return true;
        closeBatch();
        if (offset < partition.log().startOffset()) return false;
        // A slice reads nothing by itself, and with a limit the log would have to look for the end of the batch.
        slice = partition.read(offset, Integer.MAX_VALUE, true, partition.log().endOffset());
        if (slice == null) return false;
        header = new Batch().wrap(read(0, ByteBuffer.allocate(Batch.HEADER_SIZE)));
        return header.size() <= slice.bytes();
    }

    /// @return null if other bytes are at that place now
    private RecordTraits.Source readAlone(UpcomingRecord.Place place) {
        var bytes = ByteBuffer.allocate(Batch.HEADER_SIZE + place.bytes()).put(header.buffer().duplicate());
        ByteBuffer record = read(Batch.HEADER_SIZE + place.position(), bytes.slice());
        if (RecordPlaces.checksum(header.buffer().duplicate(), record) != place.checksum()) return null;
        return traits.of(new Batch().wrapOneRecord(bytes.clear()), single);
    }

    /// @return null if the batch has changed
    private RecordTraits.Source unpack(UpcomingRecord entry) {
        if ((int) header.crc() != entry.place().checksum()) return null;
        if (unpacking == null || entry.offset() < lastOffset) {
            var batches = new Batches().over(read(0, ByteBuffer.allocate(header.size())));
            if (!batches.next() || !batches.batch().isIntact()) return null;
            unpacking = traits.of(batches.batch(), packed);
        }
        lastOffset = entry.offset();
        return unpacking;
    }

    private ByteBuffer read(int positionInBatch, ByteBuffer into) {
        logBytes += slice.file().read(slice.position() + positionInBatch, into);
        return into.flip();
    }

    @Override
    public boolean isOutOfTime() {
        return logBytes > 0 && partition.shard().clock().nowNanos() > deadlineNanos;
    }

    /// Whether a record was no longer at its place.
    boolean hasMissed() {
        return hasMissed;
    }

    long logBytes() {
        return logBytes;
    }

    private void closeBatch() {
        if (slice != null) slice.release();
        slice = null;
        header = null;
        unpacking = null;
    }

    @Override
    public void close() {
        closeBatch();
        single.close();
        packed.close();
    }
}
