package moldau.streams.engine.dsl;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import moldau.client.common.header.Headers;
import moldau.client.common.header.internals.RecordHeaders;
import moldau.client.common.serialization.Serde;
import moldau.client.common.utils.Bytes;
import moldau.streams.engine.metrics.StoreMeters;
import moldau.streams.engine.store.ManagedStore;
import moldau.streams.engine.store.RestoresRecords;
import moldau.streams.engine.store.StoreContext;
import moldau.streams.engine.store.StoreRewrite;
import moldau.streams.engine.task.RecordOrigin;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.StateStoreContext;

/// The in-memory buffer of `suppress()`. It holds one update for each key, ordered by the time with which the key was
/// first buffered. Its changes are written to the changelog at each commit.
final class SuppressBuffer<K, V> implements ManagedStore, RestoresRecords, StoreRewrite.Source {
    /// Receives an update that is evicted from the buffer.
    interface Taker<K, V> {
        void take(K key, Change<V> change, RecordOrigin origin);
    }

    /// The sort key of an update: its time, then the key's bytes.
    private record Slot(long time, Bytes key) implements Comparable<Slot> {
        @Override
        public int compareTo(Slot other) {
            int byTime = Long.compare(time, other.time);
            return byTime != 0 ? byTime : key.compareTo(other.key);
        }
    }

    /// The version of the value format, which is written as a header of changelog records.
    private static final byte VERSION = 3;
    /// The approximate heap overhead of a buffered update, and of a dirty key that is not yet in the changelog.
    private static final int UPDATE_BYTES = 360;
    private static final int CHANGED_BYTES = 96;

    private final String name;
    private final boolean logging;
    private Serde<K> keySerde;
    private Serde<V> valueSerde;
    private final Map<Bytes, Slot> slots = new HashMap<>();
    private final TreeMap<Slot, BufferedUpdate> updates = new TreeMap<>();
    private final Set<Bytes> changed = new LinkedHashSet<>();
    private StoreContext context;
    private StoreMeters meters = StoreMeters.NONE;
    private long size;
    /// The size of the raw input keys and values that the buffered updates still reference.
    private long rawBytes;
    /// The heap usage that was last reported to the thread's cache.
    private long heapBytes;
    private boolean isOpen;

    /// @param keySerde null for the application's default
    /// @param valueSerde null for the application's default
    SuppressBuffer(String name, boolean logging, Serde<K> keySerde, Serde<V> valueSerde) {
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
        meters = context.meters(name);
        meters.isBuffer();
        context.register(root, this);
        isOpen = true;
    }

    /// Adds an update. It replaces a buffered update of the same key, and keeps that update's position in the order.
    void put(long time, K key, Change<V> change, RecordOrigin origin) {
        Bytes keyBytes = place(key);
        byte[] oldValue = bytes(change.oldValue());
        Slot slot = slots.get(keyBytes);
        byte[] prior = slot == null ? oldValue : updates.get(slot).prior();
        put(slot != null ? slot : new Slot(time, keyBytes),
                new BufferedUpdate(origin, prior, oldValue, bytes(change.newValue())));
        if (logging) {
            changed.add(keyBytes);
        }
        // Write to the changelog early, because the dirty keys of evicted updates would accumulate until the commit.
        if (isOverBound() && changed.size() > updates.size() + updates.size() / 4) release();
    }

    private Bytes place(K key) {
        return Bytes.wrap(keySerde.serializer().serialize(context.changelog(name), key));
    }

    private byte[] bytes(V value) {
        return value == null
                ? null : valueSerde.serializer().serialize(context.changelog(name), value);
    }

    private V value(byte[] bytes) {
        return bytes == null
                ? null : valueSerde.deserializer().deserialize(context.changelog(name), bytes);
    }

    private void put(Slot slot, BufferedUpdate update) {
        slots.put(slot.key, slot);
        BufferedUpdate before = updates.put(slot, update);
        size += size(slot, update) - (before == null ? 0 : size(slot, before));
        rawBytes += rawBytes(update) - (before == null ? 0 : rawBytes(before));
        meters.buffered(updates.size(), size);
        reportSize();
    }

    private static long rawBytes(BufferedUpdate update) {
        byte[] key = update.origin().sourceRawKey();
        byte[] value = update.origin().sourceRawValue();
        return (key == null ? 0L : key.length) + (value == null ? 0 : value.length);
    }

    private void reportSize() {
        long now = size + rawBytes + (long) updates.size() * UPDATE_BYTES + (long) changed.size() * CHANGED_BYTES;
        context.cache().addSuppressed(now - heapBytes);
        heapBytes = now;
    }

    /// Whether this thread's suppression buffers exceed their share of `moldau.state.memory.max.bytes`.
    boolean isOverBound() {
        return context.cache().isOverrun();
    }

    private static long size(Slot slot, BufferedUpdate update) {
        return Long.BYTES + slot.key.get().length + update.size();
    }

    /// Evicts updates, oldest first, while the condition holds.
    void takeWhile(BooleanSupplier condition, Taker<K, V> taker) {
        while (!updates.isEmpty() && condition.getAsBoolean()) {
            Map.Entry<Slot, BufferedUpdate> first = updates.firstEntry();
            BufferedUpdate update = first.getValue();
            K key = keySerde.deserializer().deserialize(
                    context.changelog(name), first.getKey().key.get());
            taker.take(key, new Change<>(value(update.newValue()), value(update.oldValue())),
                    update.origin());
            remove(first.getKey());
            if (logging) {
                changed.add(first.getKey().key);
            }
        }
    }

    private void remove(Slot slot) {
        BufferedUpdate update = updates.remove(slot);
        size -= size(slot, update);
        rawBytes -= rawBytes(update);
        slots.remove(slot.key);
        assert slots.size() == updates.size() && size >= 0 : name + " has lost count of what it holds";
        meters.buffered(updates.size(), size);
        reportSize();
    }

    /// Returns the time of the oldest update, or `Long.MAX_VALUE` if the buffer is empty.
    long oldestTime() {
        return updates.isEmpty() ? Long.MAX_VALUE : updates.firstKey().time;
    }

    int count() {
        return updates.size();
    }

    long size() {
        return size;
    }

    boolean holds(K key) {
        return slots.containsKey(place(key));
    }

    /// Returns the value that downstream operators last saw for a key. The key must be in the buffer.
    V priorValue(K key) {
        return value(updates.get(slots.get(place(key))).prior());
    }

    /// Writes the keys that changed since the last call to the changelog. An evicted key gets only a tombstone.
    @Override
    public boolean release() {
        if (changed.isEmpty()) {
            return false;
        }
        Headers version = new RecordHeaders().add("v", new byte[] {VERSION});
        for (Bytes key : changed) {
            Slot slot = slots.get(key);
            if (slot == null) {
                context.log(name, key.get(), null, context.timestamp(), new RecordHeaders());
            } else {
                context.log(name, key.get(), updates.get(slot).bytes(slot.time),
                        context.timestamp(), version);
            }
        }
        changed.clear();
        reportSize();
        return true;
    }

    @Override
    public StoreRewrite rewrite() {
        return new StoreRewrite(List.copyOf(slots.keySet()).iterator(), changed::add,
                key -> !slots.containsKey(Bytes.wrap(key)), () -> { });
    }

    @Override
    public void restore(byte[] key, byte[] value, long timestampMs, Headers headers) {
        Bytes keyBytes = Bytes.wrap(key);
        Slot slot = slots.get(keyBytes);
        // The key may have been emitted and buffered again between two commits, with a later time.
        if (slot != null) remove(slot);
        if (value == null) return;
        ByteBuffer bytes = ByteBuffer.wrap(value);
        BufferedUpdate update = BufferedUpdate.read(bytes);
        put(new Slot(bytes.getLong(), keyBytes), update);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public void close() {
        isOpen = false;
        slots.clear();
        updates.clear();
        changed.clear();
        size = 0;
        rawBytes = 0;
        if (heapBytes > 0) reportSize();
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
