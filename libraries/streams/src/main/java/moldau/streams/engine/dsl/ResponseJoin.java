package moldau.streams.engine.dsl;

import java.util.Arrays;
import moldau.client.common.serialization.Serde;
import moldau.client.common.serialization.Serializer;
import moldau.streams.engine.task.Drop;
import moldau.streams.engine.task.NodeContext;
import moldau.streams.kstream.ValueJoiner;
import moldau.streams.processor.api.Processor;
import moldau.streams.processor.api.ProcessorContext;
import moldau.streams.processor.api.ProcessorSupplier;
import moldau.streams.processor.api.Record;
import moldau.streams.state.ValueAndTimestamp;

/// The last step of a foreign-key join, which joins each subscription response with its left row. A response is dropped
/// if the left row has changed since, because a newer response will follow.
///
/// @param topic the subscription topic, without the application id
/// @param valueSerde of the left table; null for the application's default
record ResponseJoin<K, V, VO, VR>(
        RowLookup.Source<K, V> rows, ValueJoiner<? super V, ? super VO, ? extends VR> joiner,
        boolean isLeft, String topic, Serde<V> valueSerde)
        implements ProcessorSupplier<K, Subscription.Response<VO>, K, VR> {
    @Override
    public Processor<K, Subscription.Response<VO>, K, VR> get() {
        return new Resolving();
    }

    private final class Resolving implements Processor<K, Subscription.Response<VO>, K, VR> {
        private ProcessorContext<K, VR> next;
        private RowLookup<K, V> left;
        private Serializer<V> values;
        private SubscriptionTopics topics;

        @Override
        @SuppressWarnings("unchecked")
        public void init(ProcessorContext<K, VR> context) {
            next = context;
            topics = SubscriptionTopics.of(context.applicationId(), topic);
            left = rows.open(context);
            values = (valueSerde != null ? valueSerde : (Serde<V>) context.valueSerde())
                    .serializer();
        }

        @Override
        public void process(Record<K, Subscription.Response<VO>> record) {
            ValueAndTimestamp<V> row = left.get(record.key());
            V value = row == null ? null : row.value();
            byte[] hash = value == null ? null
                    : Murmur3.hash(values.serialize(topics.hashedValues(), record.headers(), value));
            if (!Arrays.equals(hash, record.value().hash())) {
                ((NodeContext) next).dropped(Drop.SUPERSEDED);
                return;
            }
            VO foreign = record.value().value();
            VR result = foreign == null && (!isLeft || value == null)
                    ? null : joiner.apply(value, foreign);
            next.forward(record.withValue(result));
        }

        @Override
        public void close() {
            left.close();
        }
    }
}
