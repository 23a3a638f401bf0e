package moldau.analytics.count;

import moldau.client.common.serialization.Serdes;
import moldau.streams.processor.api.FixedKeyProcessor;
import moldau.streams.processor.api.FixedKeyProcessorContext;
import moldau.streams.processor.api.FixedKeyRecord;
import moldau.streams.state.KeyValueStore;
import moldau.streams.state.StoreBuilder;
import moldau.streams.state.Stores;

/// Drops the records of a partition that the stores have already counted.
///
/// Transactions keep the stores and the group's offsets in step, but brokers delete those offsets when the program has
/// been stopped for so long that its offsets have expired. The stores stay, and the topic is then read again
/// from its beginning. So each task also keeps its position in a store.
final class ReplayFilter<K, V> implements FixedKeyProcessor<K, V, V> {
    private static final String LAST_OFFSET = "offset";
    private static final String NEWEST_TIMESTAMP = "timestamp";

    private final String storeName;
    private FixedKeyProcessorContext<K, V> context;
    private KeyValueStore<String, Long> position;

    ReplayFilter(String storeName) {
        this.storeName = storeName;
    }

    /// With the cache, a position is written to the changelog once for each commit, and not for each record.
    static StoreBuilder<?> store(String name) {
        return Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore(name), Serdes.String(), Serdes.Long())
                .withCachingEnabled();
    }

    @Override
    public void init(FixedKeyProcessorContext<K, V> context) {
        this.context = context;
        position = context.getStateStore(storeName);
    }

    @Override
    public void process(FixedKeyRecord<K, V> record) {
        long offset = context.recordMetadata().orElseThrow().offset();
        Long newestMs = position.get(NEWEST_TIMESTAMP);
        // A recreated topic reuses old offsets, so a record with a newer timestamp is never treated as a replay.
        if (newestMs == null || record.timestamp() > newestMs) position.put(NEWEST_TIMESTAMP, record.timestamp());
        else if (offset <= position.get(LAST_OFFSET)) return;
        position.put(LAST_OFFSET, offset);
        context.forward(record);
    }
}
