package moldau.broker.coordinator;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import moldau.base.Disk;
import moldau.base.fault.Malformed;
import moldau.state.Runtime;
import moldau.state.Transaction;
import moldau.wire.batch.Batch;
import moldau.wire.batch.Batches;
import moldau.wire.batch.ControlType;
import moldau.wire.batch.EndMarker;
import moldau.wire.batch.Records;

/// Consecutive records and transaction markers of a coordinator's partition. A worker thread reads and decodes them,
/// and then the partition's event loop replays them.
final class LogPiece<R> {
    /// Decoded records take several times as much heap, and should be replayed before a garbage collection copies them.
    static final int BYTES = 128 << 10;

    private final RecordFormat<R> format;
    private final Consumer<Records> observer;
    private final List<Entry<R>> entries = new ArrayList<>();
    private long nextOffset;
    private boolean isIntact = true;

    /// Either `record` or `marker` is null, and `transaction` is null outside of transactions.
    private record Entry<R>(long offset, R record, Transaction transaction, EndMarker marker) {}

    LogPiece(long firstOffset, RecordFormat<R> format) {
        this(firstOffset, format, _ -> {});
    }

    /// @param observer sees the bytes of each record that is decoded, on the thread that decodes it
    LogPiece(long firstOffset, RecordFormat<R> format, Consumer<Records> observer) {
        this.nextOffset = firstOffset;
        this.format = format;
        this.observer = observer;
    }

    /// Adds the whole batches of `slice`. It blocks on the disk.
    void read(Disk.Slice slice) {
        var bytes = ByteBuffer.allocate(slice.bytes());
        slice.file().read(slice.position(), bytes);
        try (var records = Records.withinHeap()) {
            var batches = new Batches().over(bytes.flip());
            while (batches.next()) add(batches.batch(), records);
        }
    }

    void addAll(List<Batch> batches) {
        try (var records = Records.withinHeap()) {
            for (Batch each : batches) add(each, records);
        }
    }

    private void add(Batch batch, Records records) {
        if (batch.lastOffset() < nextOffset) return;
        isIntact &= batch.isIntact();
        var transaction = batch.isTransactional() ? new Transaction(batch.producerId(), batch.producerEpoch()) : null;
        boolean isControl = batch.isControl();
        records.over(batch);
        while (records.next()) {
            if (records.offset() < nextOffset) continue;
            if (isControl) addMarker(records, transaction);
            else addRecord(records, transaction);
        }
        nextOffset = batch.lastOffset() + 1;
    }

    private void addMarker(Records records, Transaction transaction) {
        ControlType type = ControlType.of(records.key());
        if (transaction == null || type != ControlType.COMMIT && type != ControlType.ABORT) return;
        entries.add(new Entry<>(records.offset(), null, transaction, EndMarker.of(type, records.value())));
    }

    private void addRecord(Records records, Transaction transaction) {
        if (!records.hasKey()) throw new Malformed("record without key at " + records.offset());
        R record = format.read(records.key(), records.value());
        if (record == null) return;
        entries.add(new Entry<>(records.offset(), record, transaction, null));
        observer.accept(records);
    }

    /// The offset at which the following piece begins.
    long nextOffset() {
        return nextOffset;
    }

    /// Whether every batch matched its checksum.
    boolean isIntact() {
        return isIntact;
    }

    void replayInto(Runtime<R> runtime) {
        for (Entry<R> each : entries) {
            if (each.marker != null) runtime.marker(each.transaction, each.marker.committed(), each.offset);
            else if (each.transaction == null) runtime.replay(each.record, each.offset);
            else runtime.replay(each.record, each.offset, each.transaction);
        }
    }
}
