package moldau.streams.engine.dsl;

import java.util.Map;
import java.util.Set;
import moldau.streams.KeyValue;
import moldau.streams.StreamsConfig;
import moldau.streams.engine.task.Drop;
import moldau.streams.engine.task.NodeContext;
import moldau.streams.errors.StreamsException;
import moldau.streams.kstream.KeyValueMapper;
import moldau.streams.processor.api.Processor;
import moldau.streams.processor.api.ProcessorContext;
import moldau.streams.processor.api.ProcessorSupplier;
import moldau.streams.processor.api.Record;

/// Sends each update of a table to the group of the old row, which subtracts it, and to the group
/// of the new row, which adds it. If that is one group it gets both at once.
record GroupedChange<K, V, KR, VR>(
        Rows<K, V> rows,
        KeyValueMapper<? super K, ? super V, ? extends KeyValue<? extends KR, ? extends VR>> mapper)
        implements ProcessorSupplier<K, Change<V>, KR, Change<VR>> {
    /// The `upgrade.from` versions that cannot read an old and a new value in one repartition record.
    private static final Set<String> SPLIT_UPDATE_VERSIONS = Set.of("2.4", "2.5", "2.6", "2.7", "2.8", "3.0",
            "3.1", "3.2", "3.3", "3.4");

    @Override
    public Processor<K, Change<V>, KR, Change<VR>> get() {
        return new Grouping(rows.isVersioned());
    }

    private final class Grouping implements Processor<K, Change<V>, KR, Change<VR>> {
        private final boolean isVersioned;
        private ProcessorContext<KR, Change<VR>> next;
        private boolean splitsUpdates;

        private Grouping(boolean isVersioned) {
            this.isVersioned = isVersioned;
        }

        @Override
        public void init(ProcessorContext<KR, Change<VR>> context) {
            next = context;
            Map<String, Object> settings = context.appConfigs();
            splitsUpdates = settings.get(StreamsConfig.UPGRADE_FROM_CONFIG) instanceof String from
                    && SPLIT_UPDATE_VERSIONS.contains(from);
        }

        @Override
        public void process(Record<K, Change<V>> record) {
            if (record.key() == null) {
                throw new StreamsException(
                        "A row of a table that is grouped has no key.");
            }
            Change<V> change = record.value();
            if (isVersioned && !change.isLatest()) {
                ((NodeContext) next).dropped(Drop.SUPERSEDED);
                return;
            }
            KeyValue<? extends KR, ? extends VR> newRow = row(record.key(), change.newValue());
            KeyValue<? extends KR, ? extends VR> oldRow = row(record.key(), change.oldValue());
            if (oldRow != null && newRow != null && !splitsUpdates
                    && oldRow.key.equals(newRow.key)) {
                next.forward(record.withKey((KR) newRow.key)
                        .withValue(new Change<VR>(newRow.value, oldRow.value)));
                return;
            }
            if (oldRow != null) {
                next.forward(record.withKey((KR) oldRow.key)
                        .withValue(new Change<VR>(null, oldRow.value)));
            }
            if (newRow != null) {
                next.forward(record.withKey((KR) newRow.key)
                        .withValue(new Change<VR>(newRow.value, null)));
            }
        }

        /// Maps a row to its group key and value. Returns null if the row belongs to no group.
        private KeyValue<? extends KR, ? extends VR> row(K key, V value) {
            KeyValue<? extends KR, ? extends VR> row =
                    value == null ? null : mapper.apply(key, value);
            return row == null || row.key == null || row.value == null ? null : row;
        }
    }
}
