package moldau.streams.engine.dsl;

import java.util.Arrays;
import java.util.Set;
import moldau.client.common.utils.Bytes;
import moldau.streams.KeyValue;
import moldau.streams.engine.task.Drop;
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
        Rows<KO, VO> rows, String topic, SubscriptionKeys<KO, K> keys, DslStore store)
        implements ProcessorSupplier<KO, Change<VO>, K, Subscription.Response<VO>> {
    @Override
    public Set<StoreBuilder<?>> stores() {
        return Set.of(store);
    }

    @Override
    public Processor<KO, Change<VO>, K, Subscription.Response<VO>> get() {
        return new Updating(rows.isVersioned());
    }

    private final class Updating implements Processor<KO, Change<VO>, K, Subscription.Response<VO>> {
        private final boolean isVersioned;
        private ProcessorContext<K, Subscription.Response<VO>> next;
        private SubscriptionKeys<KO, K> typed;
        private SubscriptionTopics topics;
        private KeyValueStore<Bytes, ?> references;

        private Updating(boolean isVersioned) {
            this.isVersioned = isVersioned;
        }

        @Override
        @SuppressWarnings("unchecked")
        public void init(ProcessorContext<K, Subscription.Response<VO>> context) {
            next = context;
            typed = keys.in(context);
            topics = SubscriptionTopics.of(context.applicationId(), topic);
            StateStore opened = context.getStateStore(store.name());
            references = (KeyValueStore<Bytes, ?>) opened;
        }

        @Override
        public void process(Record<KO, Change<VO>> record) {
            if (record.key() == null || isVersioned && !record.value().isLatest()) {
                ((NodeContext) next).dropped(record.key() == null ? Drop.INCOMPLETE : Drop.SUPERSEDED);
                return;
            }
            Bytes prefix = typed.prefix(topics, record.headers(), record.key());
            try (KeyValueIterator<Bytes, ?> found =
                    references.range(prefix, SubscriptionKeys.after(prefix))) {
                while (found.hasNext()) {
                    KeyValue<Bytes, ?> entry = found.next();
                    // The range includes its upper bound, which does not have the prefix.
                    if (startsWith(entry.key, prefix)) {
                        Subscription<K> reference = reference(entry.value);
                        next.forward(record.withKey(reference.primaryKey())
                                .withValue(new Subscription.Response<>(reference.hash(),
                                        record.value().newValue(), reference.partition())));
                    }
                }
            }
        }

        @SuppressWarnings("unchecked")
        private Subscription<K> reference(Object stored) {
            return stored instanceof ValueTimestampHeaders<?> row ? (Subscription<K>) row.value()
                    : ((ValueAndTimestamp<Subscription<K>>) stored).value();
        }

        private static boolean startsWith(Bytes key, Bytes prefix) {
            byte[] bytes = key.get();
            int length = prefix.get().length;
            return bytes.length >= length
                    && Arrays.equals(bytes, 0, length, prefix.get(), 0, length);
        }
    }
}
