package moldau.streams.engine.dsl;

import java.util.Arrays;
import java.util.Set;
import moldau.client.common.utils.Bytes;
import moldau.streams.KeyValue;
import moldau.streams.engine.task.NodeContext;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.api.Processor;
import moldau.streams.processor.api.ProcessorContext;
import moldau.streams.processor.api.ProcessorSupplier;
import moldau.streams.processor.api.Record;
import moldau.streams.state.KeyValueIterator;
import moldau.streams.state.KeyValueStore;
import moldau.streams.state.StoreBuilder;
import moldau.streams.state.ValueAndTimestamp;
import moldau.streams.state.ValueTimestampHeaders;

/// Sends each update of a foreign row to all rows that refer to it.
record ForeignUpdate<KO, VO, K>(
        Rows<KO, VO> rows, String topic, ReferenceKeys<KO, K> keys, ChosenStore store)
        implements ProcessorSupplier<KO, Change<VO>, K, Reference.Answer<VO>> {
    @Override
    public Set<StoreBuilder<?>> stores() {
        return Set.of(store);
    }

    @Override
    public Processor<KO, Change<VO>, K, Reference.Answer<VO>> get() {
        return new Updating(rows.isVersioned());
    }

    private final class Updating implements Processor<KO, Change<VO>, K, Reference.Answer<VO>> {
        private final boolean isVersioned;
        private ProcessorContext<K, Reference.Answer<VO>> next;
        private ReferenceKeys<KO, K> typed;
        private ReferenceTopics topics;
        private KeyValueStore<Bytes, ?> references;

        private Updating(boolean isVersioned) {
            this.isVersioned = isVersioned;
        }

        @Override
        @SuppressWarnings("unchecked")
        public void init(ProcessorContext<K, Reference.Answer<VO>> context) {
            next = context;
            typed = keys.in(context);
            topics = ReferenceTopics.of(context.applicationId(), topic);
            StateStore opened = context.getStateStore(store.name());
            references = (KeyValueStore<Bytes, ?>) opened;
        }

        @Override
        public void process(Record<KO, Change<VO>> record) {
            if (record.key() == null || isVersioned && !record.value().isLatest()) {
                ((NodeContext) next).dropped();
                return;
            }
            Bytes prefix = typed.prefix(topics, record.headers(), record.key());
            try (KeyValueIterator<Bytes, ?> found =
                    references.range(prefix, ReferenceKeys.after(prefix))) {
                while (found.hasNext()) {
                    KeyValue<Bytes, ?> entry = found.next();
                    // The range includes its upper bound, which does not have the prefix.
                    if (startsWith(entry.key, prefix)) {
                        Reference<K> reference = reference(entry.value);
                        next.forward(record.withKey(reference.primaryKey())
                                .withValue(new Reference.Answer<>(reference.hash(),
                                        record.value().newValue(), reference.partition())));
                    }
                }
            }
        }

        @SuppressWarnings("unchecked")
        private Reference<K> reference(Object stored) {
            return stored instanceof ValueTimestampHeaders<?> row ? (Reference<K>) row.value()
                    : ((ValueAndTimestamp<Reference<K>>) stored).value();
        }

        private static boolean startsWith(Bytes key, Bytes prefix) {
            byte[] bytes = key.get();
            int length = prefix.get().length;
            return bytes.length >= length
                    && Arrays.equals(bytes, 0, length, prefix.get(), 0, length);
        }
    }
}
