package moldau.streams.engine.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NoSuchElementException;
import java.util.concurrent.ConcurrentSkipListMap;
import moldau.client.common.utils.Bytes;
import moldau.streams.KeyValue;

/// Changes of a database that wait for their commit. One thread writes; any may read.
final class Uncommitted {
    /// What a change takes beside its key and value, roughly.
    private static final int CHANGE_BYTES = 112;

    /// In order only once somebody has asked for a range: most stores are never asked for one.
    private Map<Bytes, Change> changes = new HashMap<>();
    /// How many ranges have been begun. Each shows what there was at its beginning, as those of the database do.
    private long ranges;
    private long bytes;
    private long addedKeys;

    /// @param value null deletes
    /// @param ranges that had been begun before it
    /// @param older what those show; null if that is up to the database
    record Change(byte[] value, long ranges, Change older) {}

    /// Null if the key has not been changed.
    synchronized Change get(byte[] key) {
        return bytes == 0 ? null : changes.get(Bytes.wrap(key));
    }

    /// Keeps both arrays.
    ///
    /// @param value null deletes
    synchronized void put(byte[] key, byte[] value) {
        Bytes wrapped = Bytes.wrap(key);
        Change before = changes.get(wrapped);
        boolean isUnseen = before != null && before.ranges == ranges;
        changes.put(wrapped, new Change(value, ranges, isUnseen ? before.older : before));
        bytes += length(value) + (isUnseen ? -length(before.value) : CHANGE_BYTES + key.length);
        if (before == null || (before.value == null) != (value == null)) addedKeys += value == null ? -1 : 1;
    }

    private static int length(byte[] value) {
        return value == null ? 0 : value.length;
    }

    synchronized long bytes() {
        return bytes;
    }

    /// By how many keys the database grows, if those that are put are new and those that are deleted are not.
    synchronized long addedKeys() {
        return addedKeys;
    }

    /// The last change of each key, in the order of the keys.
    List<KeyValue<byte[], byte[]>> sorted() {
        List<KeyValue<byte[], byte[]>> all;
        synchronized (this) {
            all = new ArrayList<>(changes.size());
            for (Map.Entry<Bytes, Change> each : changes.entrySet()) {
                all.add(new KeyValue<>(each.getKey().get(), each.getValue().value));
            }
            if (changes instanceof NavigableMap) return all;
        }
        return DiskLoad.sorted(all);
    }

    /// Ranges that have been begun go on with what there was.
    synchronized void clear() {
        if (bytes == 0) return;
        changes = changes instanceof NavigableMap ? new ConcurrentSkipListMap<>() : HashMap.newHashMap(changes.size());
        bytes = 0;
        addedKeys = 0;
    }

    /// The changes between both keys, both included, as they are now.
    ///
    /// @param from null is no bound
    /// @param to null is no bound
    /// @return null if there are none
    synchronized Iterator<KeyValue<Bytes, byte[]>> range(byte[] from, byte[] to, boolean backwards) {
        if (bytes == 0 || from != null && to != null && Arrays.compareUnsigned(from, to) > 0) return null;
        if (!(changes instanceof NavigableMap)) changes = new ConcurrentSkipListMap<>(changes);
        NavigableMap<Bytes, Change> part = (NavigableMap<Bytes, Change>) changes;
        if (from != null) part = part.tailMap(Bytes.wrap(from), true);
        if (to != null) part = part.headMap(Bytes.wrap(to), true);
        Iterator<Map.Entry<Bytes, Change>> entries = (backwards ? part.descendingMap() : part).entrySet().iterator();
        return entries.hasNext() ? new AsOf(entries, ranges++) : null;
    }

    /// Passes over what was changed after its beginning.
    private static final class AsOf implements Iterator<KeyValue<Bytes, byte[]>> {
        private final Iterator<Map.Entry<Bytes, Change>> entries;
        private final long ranges;
        private KeyValue<Bytes, byte[]> next;

        AsOf(Iterator<Map.Entry<Bytes, Change>> entries, long ranges) {
            this.entries = entries;
            this.ranges = ranges;
        }

        @Override
        public boolean hasNext() {
            while (next == null && entries.hasNext()) {
                Map.Entry<Bytes, Change> entry = entries.next();
                Change change = entry.getValue();
                while (change != null && change.ranges > ranges) change = change.older;
                if (change != null) next = new KeyValue<>(entry.getKey(), change.value);
            }
            return next != null;
        }

        @Override
        public KeyValue<Bytes, byte[]> next() {
            if (!hasNext()) throw new NoSuchElementException();
            KeyValue<Bytes, byte[]> taken = next;
            next = null;
            return taken;
        }
    }
}
