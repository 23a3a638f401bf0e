package moldau.streams.engine.dsl;

import java.util.Arrays;
import java.util.function.BiFunction;
import moldau.client.common.serialization.Serde;
import moldau.client.common.serialization.Serializer;
import moldau.streams.engine.task.Drop;
import moldau.streams.engine.task.NodeContext;
import moldau.streams.processor.api.Processor;
import moldau.streams.processor.api.ProcessorContext;
import moldau.streams.processor.api.ProcessorSupplier;
import moldau.streams.processor.api.Record;

/// The first step of a foreign-key join, which turns updates of the left table into subscriptions to foreign rows.
///
/// @param topic the subscription topic, without the application id
/// @param keySerde of the foreign table; null for the application's default
/// @param valueSerde of the left table; null for the application's default
record SubscriptionSend<K, V, KO>(
        Rows<K, V> rows, BiFunction<? super K, ? super V, ? extends KO> extractor, boolean isLeft,
        String topic, Serde<KO> keySerde, Serde<V> valueSerde)
        implements ProcessorSupplier<K, Change<V>, KO, Subscription<K>> {

    @Override
    public Processor<K, Change<V>, KO, Subscription<K>> get() {
        return new Sending(rows.isVersioned());
    }

    private final class Sending implements Processor<K, Change<V>, KO, Subscription<K>> {
        private final boolean isVersioned;
        private ProcessorContext<KO, Subscription<K>> next;
        private Serializer<KO> keys;
        private Serializer<V> values;
        private SubscriptionTopics topics;

        private Sending(boolean isVersioned) {
            this.isVersioned = isVersioned;
        }

        @Override
        @SuppressWarnings("unchecked")
        public void init(ProcessorContext<KO, Subscription<K>> context) {
            next = context;
            topics = SubscriptionTopics.of(context.applicationId(), topic);
            keys = (keySerde != null ? keySerde : (Serde<KO>) context.keySerde()).serializer();
            values = (valueSerde != null ? valueSerde : (Serde<V>) context.valueSerde())
                    .serializer();
        }

        @Override
        public void process(Record<K, Change<V>> record) {
            Change<V> change = record.value();
            if (isVersioned && !change.isLatest()) {
                ((NodeContext) next).dropped(Drop.SUPERSEDED);
                return;
            }
            if (change.newValue() == null && change.oldValue() == null) {
                return;
            }
            KO oldKey = foreignKey(record.key(), change.oldValue());
            KO newKey = foreignKey(record.key(), change.newValue());
            if (isLeft) {
                sendLeft(record, oldKey, newKey);
            } else {
                sendInner(record, oldKey, newKey);
            }
        }

        private KO foreignKey(K key, V value) {
            return value == null ? null : extractor.apply(key, value);
        }

        /// In a left join even a row with a null foreign key has a result. Its subscription is answered but not stored.
        private void sendLeft(Record<K, Change<V>> record, KO oldKey, KO newKey) {
            if (oldKey != null && !isSame(oldKey, newKey)) {
                send(record, oldKey, Subscription.Kind.FORGET);
            }
            send(record, newKey, Subscription.Kind.KEEP_AND_ANSWER);
        }

        private void sendInner(Record<K, Change<V>> record, KO oldKey, KO newKey) {
            if (newKey == null) {
                if (record.value().newValue() != null) {
                    ((NodeContext) next).dropped(Drop.INCOMPLETE);
                }
                if (oldKey != null) {
                    send(record, oldKey, Subscription.Kind.FORGET_AND_ANSWER);
                }
            } else if (oldKey != null && !isSame(oldKey, newKey)) {
                send(record, oldKey, Subscription.Kind.FORGET);
                // The old join result is obsolete, so a tombstone is needed if the new foreign key has no match.
                send(record, newKey, Subscription.Kind.KEEP_AND_ANSWER);
            } else {
                send(record, newKey, Subscription.Kind.KEEP_AND_ANSWER_IF_FOUND);
            }
        }

        private boolean isSame(KO oldKey, KO newKey) {
            return newKey != null && Arrays.equals(
                    keys.serialize(topics.foreignKeys(), oldKey), keys.serialize(topics.foreignKeys(), newKey));
        }

        private void send(Record<K, Change<V>> record, KO foreignKey, Subscription.Kind kind) {
            V value = record.value().newValue();
            byte[] hash = value == null ? null
                    : Murmur3.hash(values.serialize(topics.hashedValues(), record.headers(), value));
            next.forward(record.withKey(foreignKey).withValue(new Subscription<>(
                    hash, kind, record.key(), ((NodeContext) next).origin().partition())));
        }
    }
}
