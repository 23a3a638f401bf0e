package moldau.streams.engine.dsl;

import java.util.Set;
import moldau.client.common.utils.Bytes;
import moldau.streams.engine.task.Drop;
import moldau.streams.engine.task.NodeContext;
import moldau.streams.processor.api.Processor;
import moldau.streams.processor.api.ProcessorContext;
import moldau.streams.processor.api.ProcessorSupplier;
import moldau.streams.processor.api.Record;
import moldau.streams.state.StoreBuilder;

/// Stores subscriptions in the foreign table's task, so that an update of a foreign row can find its subscribers.
record SubscriptionReceive<KO, K>(String topic, SubscriptionKeys<KO, K> keys, DslStore store)
        implements ProcessorSupplier<KO, Subscription<K>, K, Subscription.Keyed<KO, K>> {
    @Override
    public Set<StoreBuilder<?>> stores() {
        return Set.of(store);
    }

    @Override
    public Processor<KO, Subscription<K>, K, Subscription.Keyed<KO, K>> get() {
        return new Receiving();
    }

    private final class Receiving
            implements Processor<KO, Subscription<K>, K, Subscription.Keyed<KO, K>> {
        private ProcessorContext<K, Subscription.Keyed<KO, K>> next;
        private SubscriptionKeys<KO, K> typed;
        private SubscriptionTopics topics;
        private RowStore<Bytes, Subscription<K>> references;

        @Override
        public void init(ProcessorContext<K, Subscription.Keyed<KO, K>> context) {
            next = context;
            typed = keys.in(context);
            topics = SubscriptionTopics.of(context.applicationId(), topic);
            references = RowStore.of(context, store.name());
        }

        @Override
        public void process(Record<KO, Subscription<K>> record) {
            KO foreignKey = record.key();
            Subscription<K> reference = record.value();
            if (foreignKey == null && reference.kind() != Subscription.Kind.KEEP_AND_ANSWER) {
                ((NodeContext) next).dropped(Drop.INCOMPLETE);
                return;
            }
            if (foreignKey != null) {
                references.put(typed.key(topics, record.headers(), foreignKey, reference.primaryKey()),
                        reference.kind().isForgotten() ? null : reference, record.timestamp());
            }
            next.forward(record.withKey(reference.primaryKey())
                    .withValue(new Subscription.Keyed<>(foreignKey, reference)));
        }
    }
}
