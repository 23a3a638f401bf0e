package moldau.streams.engine.dsl;

import moldau.streams.processor.api.Processor;
import moldau.streams.processor.api.ProcessorContext;
import moldau.streams.processor.api.ProcessorSupplier;
import moldau.streams.processor.api.Record;
import moldau.streams.state.ValueAndTimestamp;

/// The step of a foreign-key join that responds to a new subscription with the current foreign row.
record SubscriptionJoin<KO, VO, K>(RowLookup.Source<KO, VO> rows)
        implements ProcessorSupplier<K, Subscription.Keyed<KO, K>, K, Subscription.Response<VO>> {
    @Override
    public Processor<K, Subscription.Keyed<KO, K>, K, Subscription.Response<VO>> get() {
        return new Answering();
    }

    private final class Answering
            implements Processor<K, Subscription.Keyed<KO, K>, K, Subscription.Response<VO>> {
        private ProcessorContext<K, Subscription.Response<VO>> next;
        private RowLookup<KO, VO> foreign;

        @Override
        public void init(ProcessorContext<K, Subscription.Response<VO>> context) {
            next = context;
            foreign = rows.open(context);
        }

        @Override
        public void process(Record<K, Subscription.Keyed<KO, K>> record) {
            Subscription<K> reference = record.value().reference();
            KO foreignKey = record.value().foreignKey();
            ValueAndTimestamp<VO> row = foreignKey == null ? null : foreign.get(foreignKey);
            boolean isAnswered = switch (reference.kind()) {
                case FORGET -> false;
                case FORGET_AND_ANSWER, KEEP_AND_ANSWER -> true;
                case KEEP_AND_ANSWER_IF_FOUND -> row != null;
            };
            if (!isAnswered) {
                return;
            }
            VO value = row == null || reference.kind().isForgotten() ? null : row.value();
            long timestamp = row == null
                    ? record.timestamp() : Math.max(record.timestamp(), row.timestamp());
            next.forward(record.withValue(new Subscription.Response<>(
                    reference.hash(), value, reference.partition())).withTimestamp(timestamp));
        }

        @Override
        public void close() {
            foreign.close();
        }
    }
}
