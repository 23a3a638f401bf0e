package moldau.streams.engine.dsl;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import moldau.client.common.serialization.Serde;
import moldau.streams.engine.store.Changelog;
import moldau.streams.engine.store.StoreBuild;
import moldau.streams.engine.task.Drop;
import moldau.streams.engine.task.NodeContext;
import moldau.streams.engine.task.RecordOrigin;
import moldau.streams.engine.topology.TopologyDraft;
import moldau.streams.engine.topology.TopologyNode;
import moldau.streams.kstream.KeyValueMapper;
import moldau.streams.kstream.ValueJoinerWithStreamAndMappedKey;
import moldau.streams.processor.api.Processor;
import moldau.streams.processor.api.ProcessorContext;
import moldau.streams.processor.api.ProcessorSupplier;
import moldau.streams.processor.api.Record;
import moldau.streams.state.StoreBuilder;
import moldau.streams.state.ValueAndTimestamp;

/// Joins each record of a stream with the row that a table has for it at that moment. Updates of
/// the table have no result of their own.
///
/// @param <KT> key of the table
final class StreamTableJoin<K, V, KT, VT, VOut>
        implements GraphStep.Part, ProcessorSupplier<K, V, K, VOut> {
    private final String name;
    private final RowLookup.Source<KT, VT> rows;
    private final KeyValueMapper<? super K, ? super V, ? extends KT> mapper;
    private final ValueJoinerWithStreamAndMappedKey<? super K, ? super KT, ? super V, ? super VT,
            ? extends VOut> joiner;
    private final boolean isLeft;
    /// Null if records are joined at once.
    private Waiting<K, V> waiting;

    /// The join's grace period, and the store that buffers stream records during it.
    private record Waiting<K, V>(long graceMs, Rows<?, ?> table, StoreBuilder<JoinGraceBuffer<K, V>> store) {
    }

    /// @param isLeft whether records without a row have a result
    StreamTableJoin(
            String name, RowLookup.Source<KT, VT> rows,
            KeyValueMapper<? super K, ? super V, ? extends KT> mapper,
            ValueJoinerWithStreamAndMappedKey<? super K, ? super KT, ? super V, ? super VT,
                    ? extends VOut> joiner,
            boolean isLeft) {
        this.name = name;
        this.rows = rows;
        this.mapper = mapper;
        this.joiner = joiner;
        this.isLeft = isLeft;
    }

    /// Buffers stream records for a grace period, so that a lagging versioned table can catch up before the lookup.
    ///
    /// @return the name of the buffer's store
    String waits(Duration grace, Rows<?, ?> table, Serde<K> keySerde, Serde<V> valueSerde) {
        if (!table.inheritsVersions()) needVersions(table);
        String store = name + "-Buffer";
        waiting = new Waiting<>(grace.toMillis(), table, new StoreBuild<>(store, Changelog.COMPACTED,
                build -> new JoinGraceBuffer<>(store, build.loggingEnabled(), keySerde, valueSerde)));
        return store;
    }

    private void needVersions(Rows<?, ?> table) {
        if (!table.isVersioned()) {
            throw new IllegalArgumentException("A join with a grace period needs a versioned store for the table of "
                    + name + ". Give the table a versioned store, or remove the grace period.");
        }
    }

    private void needHistory(StoreBuilder<?> store) {
        if (store instanceof DslStore chosen && chosen.isVersioned() && chosen.historyMs() < waiting.graceMs) {
            throw new IllegalArgumentException("The join's grace period is " + waiting.graceMs + " ms for the table"
                    + " of " + name + ", but store " + store.name() + " keeps versions for only " + chosen.historyMs()
                    + " ms. Increase its history retention, or shorten the grace period.");
        }
    }

    @Override
    public Set<StoreBuilder<?>> stores() {
        return waiting == null ? Set.of() : Set.of(waiting.store);
    }

    GraphStep step() {
        return new GraphStep(name, GraphStep.Effect.NONE, isLeft, this);
    }

    @Override
    public void write(TopologyDraft blueprint, List<String> parents) {
        if (waiting != null) {
            needVersions(waiting.table);
            rows.stores().forEach(store -> needHistory(blueprint.store(store)));
        }
        blueprint.add(new TopologyNode.Worker(name, this, parents));
        rows.stores().forEach(store -> blueprint.connect(name, store));
    }

    @Override
    public Processor<K, V, K, VOut> get() {
        return new Joining();
    }

    private final class Joining implements Processor<K, V, K, VOut> {
        private ProcessorContext<K, VOut> next;
        private RowLookup<KT, VT> table;
        private JoinGraceBuffer<K, V> buffer;
        private long streamTime = -1;

        @Override
        public void init(ProcessorContext<K, VOut> context) {
            next = context;
            table = rows.open(context);
            buffer = waiting == null ? null : context.getStateStore(waiting.store.name());
            if (buffer != null) ((NodeContext) context).defersResults();
        }

        @Override
        public void process(Record<K, V> record) {
            KT key = record.value() == null ? null : mapper.apply(record.key(), record.value());
            if (record.value() == null || key == null && !isLeft) {
                ((NodeContext) next).dropped(Drop.INCOMPLETE);
                return;
            }
            if (buffer == null) {
                join(record, key);
            } else {
                joinLater(record, key);
            }
        }

        private void joinLater(Record<K, V> record, KT key) {
            streamTime = Math.max(streamTime, record.timestamp());
            long due = streamTime - waiting.graceMs;
            if (record.timestamp() < due || record.key() == null) {
                join(record, key);
                return;
            }
            NodeContext task = (NodeContext) next;
            buffer.add(record, task.origin());
            buffer.takeUntil(due, (waited, origin) -> {
                RecordOrigin current = task.origin();
                task.origin(origin);
                join(waited, mapper.apply(waited.key(), waited.value()));
                task.origin(current);
            });
        }

        private void join(Record<K, V> record, KT key) {
            ValueAndTimestamp<VT> row = key == null ? null
                    : table.isVersioned() ? table.get(key, record.timestamp()) : table.get(key);
            if (row != null || isLeft) {
                VOut joined = joiner.apply(
                        record.key(), key, record.value(), row == null ? null : row.value());
                next.forward(record.withValue(joined));
            }
        }

        @Override
        public void close() {
            table.close();
        }
    }
}
