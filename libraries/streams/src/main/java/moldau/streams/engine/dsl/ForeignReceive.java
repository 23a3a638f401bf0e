package moldau.streams.engine.dsl;

import java.util.Set;
import moldau.client.common.utils.Bytes;
import moldau.streams.engine.task.NodeContext;
import moldau.streams.processor.api.Processor;
import moldau.streams.processor.api.ProcessorContext;
import moldau.streams.processor.api.ProcessorSupplier;
import moldau.streams.processor.api.Record;
import moldau.streams.state.StoreBuilder;

/// Stores subscriptions in the foreign table's task, so that an update of a foreign row can find its subscribers.
record ForeignReceive<KO, K>(String topic, ReferenceKeys<KO, K> keys, ChosenStore store)
        implements ProcessorSupplier<KO, Reference<K>, K, Reference.Keyed<KO, K>> {
    @Override
    public Set<StoreBuilder<?>> stores() {
        return Set.of(store);
    }

    @Override
    public Processor<KO, Reference<K>, K, Reference.Keyed<KO, K>> get() {
        return new Receiving();
    }

    private final class Receiving
            implements Processor<KO, Reference<K>, K, Reference.Keyed<KO, K>> {
        private ProcessorContext<K, Reference.Keyed<KO, K>> next;
        private ReferenceKeys<KO, K> typed;
        private ReferenceTopics topics;
        private RowStore<Bytes, Reference<K>> references;

        @Override
        public void init(ProcessorContext<K, Reference.Keyed<KO, K>> context) {
            next = context;
            typed = keys.in(context);
            topics = ReferenceTopics.of(context.applicationId(), topic);
            references = RowStore.of(context, store.name());
        }

        @Override
        public void process(Record<KO, Reference<K>> record) {
            KO foreignKey = record.key();
            Reference<K> reference = record.value();
            if (foreignKey == null && reference.kind() != Reference.Kind.KEEP_AND_ANSWER) {
                ((NodeContext) next).dropped();
                return;
            }
            if (foreignKey != null) {
                references.put(typed.key(topics, record.headers(), foreignKey, reference.primaryKey()),
                        reference.kind().isForgotten() ? null : reference, record.timestamp());
            }
            next.forward(record.withKey(reference.primaryKey())
                    .withValue(new Reference.Keyed<>(foreignKey, reference)));
        }
    }
}
