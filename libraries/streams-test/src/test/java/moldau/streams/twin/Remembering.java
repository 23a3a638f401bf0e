package moldau.streams.twin;

import java.time.Duration;
import java.util.Set;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.processor.PunctuationType;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.ProcessorSupplier;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.Stores;

/// A processor of the program's own, with a store and a clock: it forwards the value before, and
/// from time to time all that it remembers. Written for Apache Kafka Streams; its twin has the same
/// text.
final class Remembering extends ContextualProcessor<String, String, String, String> {
    private final String storeName;
    private final PunctuationType clock;
    private KeyValueStore<String, String> store;

    private Remembering(String storeName, PunctuationType clock) {
        this.storeName = storeName;
        this.clock = clock;
    }

    static ProcessorSupplier<String, String, String, String> supplier(
            String storeName, PunctuationType clock) {
        return new ProcessorSupplier<>() {
            private final Set<StoreBuilder<?>> stores = Set.of(Stores.keyValueStoreBuilder(
                    Stores.inMemoryKeyValueStore(storeName), Serdes.String(), Serdes.String()));

            @Override
            public Remembering get() {
                return new Remembering(storeName, clock);
            }

            @Override
            public Set<StoreBuilder<?>> stores() {
                return stores;
            }
        };
    }

    @Override
    public void init(ProcessorContext<String, String> context) {
        super.init(context);
        store = context.getStateStore(storeName);
        context.schedule(Duration.ofMillis(50), clock, this::forwardAll);
    }

    @Override
    public void process(Record<String, String> record) {
        if (record.key() == null) {
            return;
        }
        String before = store.get(record.key());
        store.put(record.key(), record.value());
        context().forward(record.withValue(before + " at " + context().currentStreamTimeMs()));
    }

    private void forwardAll(long timestamp) {
        try (KeyValueIterator<String, String> rows = store.all()) {
            while (rows.hasNext()) {
                KeyValue<String, String> row = rows.next();
                context().forward(new Record<>(row.key, row.value, timestamp));
            }
        }
    }
}
