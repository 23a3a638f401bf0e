package moldau.streams.engine.dsl;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import moldau.client.common.serialization.Serde;
import moldau.streams.engine.config.StreamsSettings;
import moldau.streams.engine.store.Changelog;
import moldau.streams.engine.store.StoreBuild;
import moldau.streams.engine.task.NodeContext;
import moldau.streams.engine.task.RecordOrigin;
import moldau.streams.errors.StreamsException;
import moldau.streams.errors.TopologyException;
import moldau.streams.kstream.Windowed;
import moldau.streams.kstream.internals.EagerBuffer;
import moldau.streams.kstream.internals.StrictBuffer;
import moldau.streams.kstream.internals.Suppression;
import moldau.streams.processor.api.Processor;
import moldau.streams.processor.api.ProcessorContext;
import moldau.streams.processor.api.ProcessorSupplier;
import moldau.streams.processor.api.Record;
import moldau.streams.state.StoreBuilder;
import moldau.streams.state.ValueAndTimestamp;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The result of `suppress()`: a table whose updates are buffered for a time limit, or until their window closes. Only
/// new updates advance stream time, so buffered updates are not emitted while the input is idle.
final class SuppressedRows<K, V>
        implements Rows<K, V>, ProcessorSupplier<K, Change<V>, K, Change<V>> {
    private static final Logger LOG = LoggerFactory.getLogger(SuppressedRows.class);

    /// The size limits of the buffer.
    ///
    /// @param isStrict whether a full buffer is an error
    /// @param topicConfig of the changelog; null for none
    private record Limits(
            long recordsMax, long bytesMax, boolean isStrict, Map<String, String> topicConfig) {
        static Limits of(Suppression<?> asked) {
            return switch (asked.buffer()) {
                case StrictBuffer(long records, long bytes, Map<String, String> config) ->
                        new Limits(records, bytes, true, config);
                case EagerBuffer(long records, long bytes, Map<String, String> config) ->
                        new Limits(records, bytes, false, config);
                default -> throw new IllegalArgumentException("Buffers are made by"
                        + " Suppressed.BufferConfig, not by " + asked.buffer().getClass());
            };
        }
    }

    private final Rows<K, V> above;
    private final String storeName;
    private final long waitingMs;
    private final boolean finalResults;
    private final Limits limits;
    private final StoreBuilder<SuppressBuffer<K, V>> store;

    private SuppressedRows(
            Rows<K, V> above, String storeName, long waitingMs, boolean finalResults,
            Limits limits, StoreBuilder<SuppressBuffer<K, V>> store) {
        this.above = above;
        this.storeName = storeName;
        this.waitingMs = waitingMs;
        this.finalResults = finalResults;
        this.limits = limits;
        this.store = store;
    }

    static <K, V> SuppressedRows<K, V> of(
            Suppression<? super K> asked, GraphPlace<K, V> at, Rows<K, V> above, String storeName) {
        if (!above.inheritsVersions()) refuseVersions(above);
        long waitingMs = asked.finalResults()
                ? at.step().closesAfter() : asked.waiting().toMillis();
        Limits limits = Limits.of(asked);
        above.sendOldValues(true);
        Serde<K> keySerde = at.keySerde();
        Serde<V> valueSerde = at.valueSerde();
        StoreBuild<SuppressBuffer<K, V>> store = new StoreBuild<>(storeName, Changelog.COMPACTED,
                build -> new SuppressBuffer<>(
                        storeName, build.loggingEnabled(), keySerde, valueSerde));
        return new SuppressedRows<>(above, storeName, waitingMs, asked.finalResults(), limits,
                limits.topicConfig == null ? store.withLoggingDisabled()
                        : store.withLoggingEnabled(limits.topicConfig));
    }

    private static void refuseVersions(Rows<?, ?> above) {
        if (above.isVersioned()) {
            throw new TopologyException("A versioned table cannot be suppressed, because each update is part of its"
                    + " history. Give the table an unversioned store before suppress().");
        }
    }

    boolean isLogged() {
        return store.loggingEnabled();
    }

    /// Returns the graph step. It checks again that the parent is not versioned, which is certain only at build time.
    GraphStep.Part part(String name) {
        return (draft, parents) -> {
            refuseVersions(above);
            GraphPlace.worker(name, this).write(draft, parents);
        };
    }

    @Override
    public boolean sendOldValues(boolean force) {
        return above.sendOldValues(force);
    }

    @Override
    public boolean isVersioned() {
        return false;
    }

    @Override
    public Set<StoreBuilder<?>> stores() {
        return Set.of(store);
    }

    @Override
    public RowLookup.Source<K, V> lookups() {
        RowLookup.Source<K, V> rows = above.lookups();
        return new RowLookup.Source<>() {
            @Override
            public RowLookup<K, V> open(ProcessorContext<?, ?> context) {
                return new BufferLookup<>(context.getStateStore(storeName), rows.open(context));
            }

            @Override
            public Set<String> stores() {
                Set<String> all = new HashSet<>(rows.stores());
                all.add(storeName);
                return all;
            }
        };
    }

    /// Looks up rows as downstream operators have seen them, ignoring updates that are still buffered.
    private record BufferLookup<K, V>(SuppressBuffer<K, V> buffer, RowLookup<K, V> rows)
            implements RowLookup<K, V> {
        @Override
        public ValueAndTimestamp<V> get(K key) {
            return buffer.holds(key)
                    ? ValueAndTimestamp.make(buffer.priorValue(key), -1) : rows.get(key);
        }

        @Override
        public ValueAndTimestamp<V> get(K key, long timestamp) {
            throw new UnsupportedOperationException("A suppressed table is not versioned");
        }

        @Override
        public boolean isVersioned() {
            return false;
        }

        @Override
        public void close() {
            rows.close();
        }
    }

    @Override
    public Processor<K, Change<V>, K, Change<V>> get() {
        return new Suppressing();
    }

    private final class Suppressing implements Processor<K, Change<V>, K, Change<V>> {
        private ProcessorContext<K, Change<V>> next;
        private NodeContext task;
        private SuppressBuffer<K, V> buffer;
        private long streamTime = -1;
        private boolean hasWarned;

        @Override
        public void init(ProcessorContext<K, Change<V>> context) {
            next = context;
            task = (NodeContext) context;
            task.defersResults();
            buffer = context.getStateStore(storeName);
        }

        @Override
        public void process(Record<K, Change<V>> record) {
            streamTime = Math.max(streamTime, record.timestamp());
            long time = finalResults
                    ? ((Windowed<?>) record.key()).window().end() : record.timestamp();
            buffer.put(time, record.key(), record.value(), task.origin());
            buffer.takeWhile(() -> buffer.oldestTime() <= streamTime - waitingMs, this::emit);
            if (isOverLimits()) {
                if (limits.isStrict) {
                    throw new StreamsException("The suppression buffer " + storeName + " is full: it has "
                            + buffer.count() + " of " + limits.recordsMax + " records and " + buffer.size() + " of "
                            + limits.bytesMax + " bytes. Raise its limits, or use emitEarlyWhenFull().");
                }
                buffer.takeWhile(this::isOverLimits, this::emit);
            }
            if (buffer.isOverBound()) obeyBound();
        }

        /// Emits updates early to get under the memory limit. A strict buffer must not, so it exceeds the limit and
        /// warns.
        private void obeyBound() {
            if (!limits.isStrict) {
                buffer.takeWhile(buffer::isOverBound, this::emit);
            } else if (!hasWarned) {
                hasWarned = true;
                LOG.warn("Suppression buffers use more memory than {} leaves for them, so stores have no caches. {}"
                        + " holds {} records and must not emit early. Raise the limit, or use emitEarlyWhenFull().",
                        StreamsSettings.MOLDAU_STATE_MEMORY_MAX_BYTES.key(), storeName, buffer.count());
            }
        }

        private boolean isOverLimits() {
            return buffer.count() > limits.recordsMax || buffer.size() > limits.bytesMax;
        }

        /// Forwards an update. Tombstones are dropped for final results, because their window was never emitted.
        private void emit(K key, Change<V> change, RecordOrigin origin) {
            if (change.newValue() == null && finalResults) {
                return;
            }
            RecordOrigin current = task.origin();
            task.origin(origin);
            next.forward(new Record<>(key, change, origin.timestamp(), origin.headers()));
            task.origin(current);
        }
    }
}
