package moldau.broker.coordinator;

import java.nio.ByteBuffer;
import java.util.List;
import moldau.base.fault.DiskFault;
import moldau.broker.logging.Refused;
import moldau.broker.partition.Partition;
import moldau.log.Origin;
import moldau.state.Appended;
import moldau.state.RecordLog;
import moldau.state.Refusal;
import moldau.state.Transaction;
import moldau.wire.Inexpressible;
import moldau.wire.WireWriter;
import moldau.wire.batch.BatchBuilder;
import moldau.wire.batch.Head;

/// A partition as the log that a machine lives on: each decision's records are one batch.
final class PartitionLog<R> implements RecordLog<R> {
    private final Partition partition;
    private final RecordFormat<R> format;
    private final Refused refused;
    private final BatchBuilder builder = new BatchBuilder();
    private final WireWriter key = new WireWriter();
    private final WireWriter value = new WireWriter();

    PartitionLog(Partition partition, RecordFormat<R> format) {
        this.partition = partition;
        this.format = format;
        this.refused = new Refused(partition.shard().clock());
    }

    @Override
    public Appended append(List<R> records, Transaction transaction) {
        if (!partition.isLeader()) return new Appended.Failed(Refusal.NOT_LEADER);
        if (!partition.leading().hasEnoughInSync()) {
            refused.notInSync(partition);
            return new Appended.Failed(Refusal.NOT_ENOUGH_REPLICAS);
        }
        long nowMs = partition.shard().clock().wallMs();
        builder.begin();
        try {
            for (R record : records) append(record, nowMs);
        } catch (Inexpressible e) {
            if (!e.isTooLong()) throw e;
            return new Appended.Failed(Refusal.TOO_LARGE);
        }
        ByteBuffer batch = builder.build(head(transaction));
        try {
            return switch (partition.append(batch, Origin.COORDINATOR)) {
                case moldau.log.Appended.At at -> written(at.lastOffset());
                case moldau.log.Appended.Refused no -> switch (no) {
                    case TOO_LARGE, LARGER_THAN_SEGMENT -> new Appended.Failed(Refusal.TOO_LARGE);
                    case DISK_FULL -> noSpace();
                    case NOT_CONTIGUOUS -> new Appended.Failed(Refusal.STORAGE);
                };
                case moldau.log.Appended other -> throw new AssertionError("own batch refused: " + other);
            };
        } catch (DiskFault fault) {
            partition.shard().broken(partition, fault);
            return new Appended.Failed(Refusal.STORAGE);
        }
    }

    private Appended noSpace() {
        refused.noSpace(partition.directory(), partition);
        return new Appended.Failed(Refusal.STORAGE);
    }

    private void append(R record, long nowMs) {
        key.begin();
        format.writeKey(record, key);
        value.begin();
        boolean there = format.writeValue(record, value);
        // A record that cannot be read would fail every later load of the partition, on every replica. Here it is
        // only a bug that has written nothing.
        format.read(key.contiguous(), there ? value.contiguous() : null);
        builder.append(nowMs, key.contiguous(), there ? value.contiguous() : null, List.of());
    }

    /// Kafka's group coordinator writes sequence 0 without a producer id; readers ignore it.
    private static Head head(Transaction transaction) {
        return transaction.equals(Transaction.NONE)
                ? Head.DEFAULT.withProducer(-1, (short) -1, 0)
                : Head.DEFAULT
                        .withProducer(transaction.producerId(), transaction.producerEpoch(), -1)
                        .withTransactional(true);
    }

    /// The machine goes on only from what is written, so it cannot wait for the turn's end.
    private Appended written(long lastOffset) {
        partition.shard().writeGathered();
        if (partition.isGone()) return new Appended.Failed(Refusal.STORAGE);
        if (lastOffset >= partition.log().endOffset()) return noSpace();
        partition.shard().oversight().awaited(partition, lastOffset + 1);
        return new Appended.At(lastOffset);
    }
}
