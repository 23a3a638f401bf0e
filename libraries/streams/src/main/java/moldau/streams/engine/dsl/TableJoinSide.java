package moldau.streams.engine.dsl;

import moldau.streams.engine.task.Drop;
import moldau.streams.engine.task.NodeContext;
import moldau.streams.processor.api.Processor;
import moldau.streams.processor.api.ProcessorContext;
import moldau.streams.processor.api.ProcessorSupplier;
import moldau.streams.processor.api.Record;
import moldau.streams.state.ValueAndTimestamp;

/// One side of a join of two tables: each update looks up the row of the other table.
///
/// @param join with this side on the left
final class TableJoinSide<K, V, VO, VR>
        implements ProcessorSupplier<K, Change<V>, K, Change<VR>> {
    private final JoinedRows<K, ?, ?, VR> rows;
    private final TableJoin<V, VO, VR> join;
    private final Rows<K, V> own;
    private final RowLookup.Source<K, VO> others;

    TableJoinSide(
            JoinedRows<K, ?, ?, VR> rows, TableJoin<V, VO, VR> join, Rows<K, V> own,
            RowLookup.Source<K, VO> others) {
        this.rows = rows;
        this.join = join;
        this.own = own;
        this.others = others;
    }

    @Override
    public Processor<K, Change<V>, K, Change<VR>> get() {
        return new Joining(rows.sendsOldValues(), own.isVersioned());
    }

    private final class Joining implements Processor<K, Change<V>, K, Change<VR>> {
        private final boolean sendsOldValues;
        private final boolean isVersioned;
        private ProcessorContext<K, Change<VR>> next;
        private RowLookup<K, VO> other;

        private Joining(boolean sendsOldValues, boolean isVersioned) {
            this.sendsOldValues = sendsOldValues;
            this.isVersioned = isVersioned;
        }

        @Override
        public void init(ProcessorContext<K, Change<VR>> context) {
            next = context;
            other = others.open(context);
        }

        @Override
        public void process(Record<K, Change<V>> record) {
            Change<V> change = record.value();
            if (record.key() == null) {
                ((NodeContext) next).dropped(Drop.INCOMPLETE);
                return;
            }
            // Out-of-order updates of a versioned table are dropped, because only a row's latest version is joined.
            if (isVersioned && !change.isLatest()) {
                ((NodeContext) next).dropped(Drop.SUPERSEDED);
                return;
            }
            ValueAndTimestamp<VO> found = other.get(record.key());
            VO otherValue = found == null ? null : found.value();
            if (otherValue == null && (!join.rightIsOptional()
                    || change.newValue() == null && change.oldValue() == null)) {
                return;
            }
            VR newValue = join.of(change.newValue(), otherValue);
            VR oldValue = sendsOldValues ? join.of(change.oldValue(), otherValue) : null;
            long timestamp = otherValue == null
                    ? record.timestamp() : Math.max(record.timestamp(), found.timestamp());
            next.forward(record.withValue(new Change<>(newValue, oldValue, change.isLatest()))
                    .withTimestamp(timestamp));
        }

        @Override
        public void close() {
            other.close();
        }
    }
}
