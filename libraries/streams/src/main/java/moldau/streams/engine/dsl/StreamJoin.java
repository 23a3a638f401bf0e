package moldau.streams.engine.dsl;

import java.util.List;
import java.util.Set;
import moldau.streams.engine.store.Times;
import moldau.streams.engine.topology.TopologyDraft;
import moldau.streams.engine.topology.TopologyNode;
import moldau.streams.kstream.JoinWindows;
import moldau.streams.kstream.ValueJoinerWithKey;
import moldau.streams.processor.api.Processor;
import moldau.streams.processor.api.ProcessorContext;
import moldau.streams.processor.api.ProcessorSupplier;
import moldau.streams.processor.api.Record;
import moldau.streams.state.StoreBuilder;
import moldau.streams.state.WindowStore;

/// A stream-stream join. Each record is first matched against the other side's store, and then stored in its own.
final class StreamJoin<K, V1, V2, VOut> implements GraphStep.Part {
    /// One side of the join.
    ///
    /// @param windowed the step that stores the side's records
    /// @param worker name of the processor that joins them
    /// @param isOuter whether records without a partner have a result
    record Side(GraphStep windowed, String worker, StoreBuilder<?> store, boolean isOuter) {
    }

    private final Side left;
    private final Side right;
    private final String merge;
    private final JoinWindows windows;
    private final ValueJoinerWithKey<? super K, ? super V1, ? super V2, ? extends VOut> joiner;
    /// The store of records that have no match yet. Null for inner joins.
    private final StoreBuilder<?> unmatched;
    private boolean sharesStore;

    StreamJoin(
            Side left, Side right, String merge, JoinWindows windows,
            ValueJoinerWithKey<? super K, ? super V1, ? super V2, ? extends VOut> joiner,
            StoreBuilder<?> unmatched) {
        this.left = left;
        this.right = right;
        this.merge = merge;
        this.windows = windows;
        this.joiner = joiner;
        this.unmatched = unmatched;
    }

    GraphStep step() {
        return new GraphStep(merge, GraphStep.Effect.NONE, left.isOuter || right.isOuter, this);
    }

    /// Applies the self-join optimization: uses a single store if both sides are the same stream.
    void shareStore(GraphStep step) {
        if (step.parents().size() == 1) {
            step.parents().iterator().next().removeChild(right.windowed);
            sharesStore = true;
        }
    }

    @Override
    public void write(TopologyDraft blueprint, List<String> parents) {
        if (sharesStore) {
            writeSelfJoin(blueprint);
            return;
        }
        JoinTime.Shared times = new JoinTime.Shared();
        
        blueprint.add(new TopologyNode.Worker(left.worker,
                new StreamJoinSide<K, V1, V2, VOut>(true, left.isOuter, windows, joiner,
                        right.store, unmatched, times),
                List.of(left.windowed.name)));
        blueprint.add(new TopologyNode.Worker(right.worker,
                new StreamJoinSide<K, V2, V1, VOut>(false, right.isOuter, windows,
                        (key, value2, value1) -> joiner.apply(key, value1, value2),
                        left.store, unmatched, times),
                List.of(right.windowed.name)));
        blueprint.add(new TopologyNode.Worker(
                merge, Stateless.pass(), List.of(left.worker, right.worker)));
    }

    @SuppressWarnings("unchecked")
    private void writeSelfJoin(TopologyDraft blueprint) {
        var same = (ValueJoinerWithKey<K, V1, V1, VOut>) joiner;
        long retentionMs = Times.sum(windows.size(), windows.gracePeriodMs());
        blueprint.add(new TopologyNode.Worker(merge,
                new StreamSelfJoin<>(windows, same, left.store, retentionMs), List.of(left.windowed.name)));
    }

    /// Returns a processor that forwards each record to the join before storing it, so that it cannot match itself.
    static <K, V> ProcessorSupplier<K, V, K, V> window(StoreBuilder<?> store) {
        return new ProcessorSupplier<>() {
            @Override
            public Set<StoreBuilder<?>> stores() {
                return Set.of(store);
            }

            @Override
            public Processor<K, V, K, V> get() {
                return storing(store.name());
            }
        };
    }

    private static <K, V> Processor<K, V, K, V> storing(String store) {
        return new Processor<>() {
            private ProcessorContext<K, V> next;
            private WindowStore<K, V> records;

            @Override
            public void init(ProcessorContext<K, V> context) {
                next = context;
                records = context.getStateStore(store);
            }

            @Override
            public void process(Record<K, V> record) {
                next.forward(record);
                if (record.key() != null) {
                    records.put(record.key(), record.value(), record.timestamp());
                }
            }
        };
    }
}
