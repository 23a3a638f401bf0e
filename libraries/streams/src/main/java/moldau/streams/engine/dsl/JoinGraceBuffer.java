package moldau.streams.engine.dsl;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import moldau.client.common.header.Headers;
import moldau.client.common.header.internals.RecordHeaders;
import moldau.client.common.serialization.Serde;
import moldau.client.common.utils.Bytes;
import moldau.streams.engine.store.RestoresRecords;
import moldau.streams.engine.store.StoreContext;
import moldau.streams.engine.store.StoreRewrite;
import moldau.streams.engine.task.RecordOrigin;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.StateStoreContext;
import moldau.streams.processor.api.Record;

/// Buffers the stream records of a stream-table join during its grace period. They are kept in memory, and in a
/// changelog with the key `i8 0, i64 time, key, i32 number`. The number distinguishes records with equal key and time.
final class JoinGraceBuffer<K, V> implements StateStore, RestoresRecords, StoreRewrite.Source {
    /// The position of the record's key within the changelog key.
    private static final int KEY = 1 + Long.BYTES;

    private final String name;
    private final boolean logging;
    private Serde<K> keySerde;
    private Serde<V> valueSerde;
    private final TreeMap<Bytes, BufferedUpdate> records = new TreeMap<>();
    private StoreContext context;
    private int number = 1;
    private boolean isOpen;

    /// @param keySerde null for the application's default
    /// @param valueSerde null for the application's default
    JoinGraceBuffer(String name, boolean logging, Serde<K> keySerde, Serde<V> valueSerde) {
        this.name = name;
        this.logging = logging;
        this.keySerde = keySerde;
        this.valueSerde = valueSerde;
    }

    @Override
    @SuppressWarnings("unchecked")
    public void init(StateStoreContext stateStoreContext, StateStore root) {
        context = (StoreContext) stateStoreContext;
        keySerde = keySerde != null ? keySerde : (Serde<K>) context.keySerde();
        valueSerde = valueSerde != null ? valueSerde : (Serde<V>) context.valueSerde();
        context.register(root, this);
        isOpen = true;
    }

    void add(Record<K, V> record, RecordOrigin origin) {
        String topic = context.changelog(name);
        byte[] key = keySerde.serializer().serialize(topic, record.key());
        byte[] value = valueSerde.serializer().serialize(topic, record.value());
        Bytes place = Bytes.wrap(ByteBuffer.allocate(KEY + key.length + Integer.BYTES)
                .put((byte) 0).putLong(record.timestamp()).put(key).putInt(number++).array());
        BufferedUpdate waiting = new BufferedUpdate(origin, null, null, value);
        records.put(place, waiting);
        if (logging) log(place, waiting);
    }

    private void log(Bytes place, BufferedUpdate waiting) {
        context.log(name, place.get(), waiting.bytes(0), context.timestamp(), new RecordHeaders());
    }

    @Override
    public StoreRewrite rewrite() {
        return new StoreRewrite(List.copyOf(records.keySet()).iterator(), place -> {
            if (records.get(place) instanceof BufferedUpdate waiting) log(place, waiting);
        }, key -> !records.containsKey(Bytes.wrap(key)), () -> { });
    }

    /// Removes all records with timestamps up to `time`, oldest first, and passes them to `taker`.
    void takeUntil(long time, BiConsumer<Record<K, V>, RecordOrigin> taker) {
        String topic = context.changelog(name);
        while (!records.isEmpty() && time(records.firstKey()) <= time) {
            Map.Entry<Bytes, BufferedUpdate> first = records.pollFirstEntry();
            byte[] place = first.getKey().get();
            RecordOrigin origin = first.getValue().origin();
            K key = keySerde.deserializer().deserialize(topic,
                    Arrays.copyOfRange(place, KEY, place.length - Integer.BYTES));
            V value = valueSerde.deserializer().deserialize(topic, first.getValue().newValue());
            taker.accept(
                    new Record<>(key, value, origin.timestamp(), origin.headers()), origin);
            if (logging) {
                context.log(name, place, null, context.timestamp(), new RecordHeaders());
            }
        }
    }

    private static long time(Bytes place) {
        return ByteBuffer.wrap(place.get()).getLong(1);
    }

    @Override
    public void restore(byte[] key, byte[] value, long timestampMs, Headers headers) {
        if (value == null) {
            records.remove(Bytes.wrap(key));
        } else {
            records.put(Bytes.wrap(key), BufferedUpdate.read(ByteBuffer.wrap(value)));
            number = Math.max(
                    number, ByteBuffer.wrap(key).getInt(key.length - Integer.BYTES) + 1);
        }
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public void close() {
        isOpen = false;
        records.clear();
    }

    @Override
    public boolean persistent() {
        return false;
    }

    @Override
    public boolean isOpen() {
        return isOpen;
    }
}
