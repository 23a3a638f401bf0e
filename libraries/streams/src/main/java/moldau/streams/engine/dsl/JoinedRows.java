package moldau.streams.engine.dsl;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import moldau.streams.engine.topology.TopologyDraft;
import moldau.streams.engine.topology.TopologyNode;
import moldau.streams.processor.api.Processor;
import moldau.streams.processor.api.ProcessorContext;
import moldau.streams.processor.api.ProcessorSupplier;
import moldau.streams.processor.api.Record;
import moldau.streams.state.StoreBuilder;
import moldau.streams.state.ValueAndTimestamp;

/// The result of a table-table join by primary key. Both inputs need stores; the result is materialized only if the
/// application requests it.
final class JoinedRows<K, V1, V2, VR> implements Rows<K, VR>, GraphStep.Part {
    private final DslTable<K, V1> left;
    private final DslTable<K, V2> right;
    private final TableJoin<V1, V2, VR> join;
    private final DslStore store;
    private final String leftWorker;
    private final String rightWorker;
    private final String merge;
    private final RowLookup.Source<K, V1> leftRows;
    private final RowLookup.Source<K, V2> rightRows;
    private boolean sendsOldValues;

    /// @param store null if the result is not materialized
    JoinedRows(
            DslTable<K, V1> left, DslTable<K, V2> right, TableJoin<V1, V2, VR> join, DslStore store,
            String asked, Names names) {
        this.left = left;
        this.right = right;
        this.join = join;
        this.store = store;
        this.merge = names.processor(asked, "KTABLE-MERGE-");
        this.leftWorker = names.suffixed(asked, "-join-this", "KTABLE-JOINTHIS-");
        this.rightWorker = names.suffixed(asked, "-join-other", "KTABLE-JOINOTHER-");
        this.leftRows = left.rows().lookups();
        this.rightRows = right.rows().lookups();
    }

    String name() {
        return merge;
    }

    @Override
    public boolean sendOldValues(boolean force) {
        left.rows().sendOldValues(true);
        right.rows().sendOldValues(true);
        sendsOldValues = true;
        return true;
    }

    boolean sendsOldValues() {
        return sendsOldValues;
    }

    @Override
    public boolean isVersioned() {
        return store != null && store.isVersioned();
    }

    @Override
    public RowLookup.Source<K, VR> lookups() {
        if (store != null) {
            return RowLookup.stored(store.name());
        }
        Set<String> stores = new HashSet<>(leftRows.stores());
        stores.addAll(rightRows.stores());
        return new RowLookup.Source<>() {
            @Override
            public RowLookup<K, VR> open(ProcessorContext<?, ?> context) {
                return new JoinLookup(leftRows.open(context), rightRows.open(context));
            }

            @Override
            public Set<String> stores() {
                return stores;
            }
        };
    }

    /// Computes the join result of a key on demand. It is not versioned, even if both tables are.
    private final class JoinLookup implements RowLookup<K, VR> {
        private final RowLookup<K, V1> left;
        private final RowLookup<K, V2> right;

        private JoinLookup(RowLookup<K, V1> left, RowLookup<K, V2> right) {
            this.left = left;
            this.right = right;
        }

        @Override
        public ValueAndTimestamp<VR> get(K key) {
            ValueAndTimestamp<V1> one = left.get(key);
            ValueAndTimestamp<V2> two = right.get(key);
            VR joined = join.of(one == null ? null : one.value(), two == null ? null : two.value());
            return joined == null ? null : ValueAndTimestamp.make(joined, Math.max(
                    one == null ? -1 : one.timestamp(), two == null ? -1 : two.timestamp()));
        }

        @Override
        public ValueAndTimestamp<VR> get(K key, long timestamp) {
            throw new UnsupportedOperationException("The result of a join is not versioned");
        }

        @Override
        public boolean isVersioned() {
            return false;
        }

        @Override
        public void close() {
            left.close();
            right.close();
        }
    }

    @Override
    public void write(TopologyDraft blueprint, List<String> parents) {
        blueprint.add(new TopologyNode.Worker(leftWorker,
                new TableJoinSide<>(this, join, left.rows(), rightRows), List.of(left.name())));
        blueprint.add(new TopologyNode.Worker(rightWorker,
                new TableJoinSide<>(this, join.reversed(), right.rows(), leftRows),
                List.of(right.name())));
        blueprint.add(new TopologyNode.Worker(merge, new Merging(), List.of(leftWorker, rightWorker)));
        rightRows.stores().forEach(each -> blueprint.connect(leftWorker, each));
        leftRows.stores().forEach(each -> blueprint.connect(rightWorker, each));
    }

    /// Takes the updates of both sides, and stores them if the program asked for it.
    private final class Merging implements ProcessorSupplier<K, Change<VR>, K, Change<VR>> {
        @Override
        public Set<StoreBuilder<?>> stores() {
            return store != null ? Set.of(store) : Set.of();
        }

        @Override
        public Processor<K, Change<VR>, K, Change<VR>> get() {
            return store != null ? new Storing() : Stateless.<K, Change<VR>>pass().get();
        }
    }

    private final class Storing implements Processor<K, Change<VR>, K, Change<VR>> {
        private RowStore<K, VR> rows;
        private UpdateForwarder<K, VR> updates;

        @Override
        public void init(ProcessorContext<K, Change<VR>> context) {
            rows = RowStore.of(context, store.name());
            updates = new UpdateForwarder<>(context, rows.store(), sendsOldValues);
        }

        @Override
        public void process(Record<K, Change<VR>> record) {
            Change<VR> change = record.value();
            long replaced = rows.put(record.key(), change.newValue(), record.timestamp());
            if (replaced != RowStore.NOT_PUT) {
                updates.send(record, record.key(), new Change<>(change.newValue(),
                        change.oldValue(), replaced == RowStore.LATEST), record.timestamp());
            }
        }
    }
}
