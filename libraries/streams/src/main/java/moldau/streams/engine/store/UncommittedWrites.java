package moldau.streams.engine.store;

import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NoSuchElementException;
import java.util.concurrent.ConcurrentSkipListMap;
import moldau.client.common.utils.Bytes;
import moldau.streams.KeyValue;
import org.rocksdb.RocksDBException;

/// The buffer of a database's uncommitted writes. One thread writes; any thread may read.
final class UncommittedWrites {
    /// The approximate heap overhead of an entry in the sorted map.
    private static final int CHANGE_BYTES = 112;
    private static final int WASTE_BYTES_MIN = 64 << 10;

    /// Holds the writes, unsorted, until the first range query. Most stores never get one.
    private final PackedEntries packed = new PackedEntries(0);
    /// Holds the writes after the first range query. Null until then.
    private NavigableMap<Bytes, Change> changes;
    /// How many iterators have been opened. It versions the writes, so that each iterator sees a snapshot, as in
    /// RocksDB.
    private long ranges;
    private long bytes;
    private long addedKeys;

    /// @param value null for a delete
    /// @param ranges how many iterators had been opened before this write
    /// @param older the version that those iterators see; null if they see the database's value
    record Change(byte[] value, long ranges, Change older) {}

    /// Receives one buffered write.
    interface Taker {
        /// @param value null deletes
        void take(byte[] key, byte[] value) throws RocksDBException;
    }

    /// Returns a copy of the key's buffered write, or null if there is none.
    synchronized Change get(byte[] key) {
        if (bytes == 0 || CommittedReads.areRequested()) return null;
        if (changes == null) return packed.find(key) ? new Change(packed.value(), ranges, null) : null;
        Change change = changes.get(Bytes.wrap(key));
        return change == null ? null : new Change(copy(change.value), ranges, null);
    }

    /// Copies an array, because applications may reuse theirs, as RocksDB allows.
    private static byte[] copy(byte[] bytes) {
        return bytes == null ? null : bytes.clone();
    }

    /// @param value null deletes
    synchronized void put(byte[] key, byte[] value) {
        if (changes != null) {
            putInOrder(key.clone(), copy(value));
            return;
        }
        if (!packed.find(key) || packed.hasValue() != (value != null)) addedKeys += value == null ? -1 : 1;
        packed.put(key, value, null, 0, 0, true);
        if (packed.waste() > Math.max(WASTE_BYTES_MIN, packed.bytes() / 2)) packed.compact(0);
        bytes = packed.bytes();
    }

    private void putInOrder(byte[] key, byte[] value) {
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

    /// Estimates the change in the number of keys, assuming that every put adds a key and every delete removes one.
    synchronized long addedKeys() {
        return CommittedReads.areRequested() ? 0 : addedKeys;
    }

    /// Passes on the last write of each key, in approximate key order, which makes memtable inserts much cheaper.
    synchronized void giveTo(Taker taker) throws RocksDBException {
        if (changes != null) {
            for (Map.Entry<Bytes, Change> each : changes.entrySet()) {
                taker.take(each.getKey().get(), each.getValue().value);
            }
            return;
        }
        for (int position : PackedOrder.nearlySorted(packed)) {
            packed.look(position);
            taker.take(packed.key(), packed.value());
        }
    }

    /// Empties the buffer. Open iterators keep their snapshot.
    synchronized void clear() {
        if (bytes == 0) return;
        packed.clear();
        changes = null;
        bytes = 0;
        addedKeys = 0;
    }

    /// The changes between both keys, both included, as they are now.
    ///
    /// @param from null is no bound
    /// @param to null is no bound
    /// @return null if there are none
    synchronized Iterator<KeyValue<Bytes, byte[]>> range(byte[] from, byte[] to, boolean backwards) {
        if (CommittedReads.areRequested()) return null;
        if (bytes == 0 || from != null && to != null && Arrays.compareUnsigned(from, to) > 0) return null;
        if (changes == null) unpack();
        NavigableMap<Bytes, Change> part = changes;
        if (from != null) part = part.tailMap(Bytes.wrap(from), true);
        if (to != null) part = part.headMap(Bytes.wrap(to), true);
        Iterator<Map.Entry<Bytes, Change>> entries = (backwards ? part.descendingMap() : part).entrySet().iterator();
        return entries.hasNext() ? new AsOf(entries, ranges++) : null;
    }

    private void unpack() {
        long added = addedKeys;
        changes = new ConcurrentSkipListMap<>();
        bytes = 0;
        for (int position : PackedOrder.nearlySorted(packed)) {
            packed.look(position);
            putInOrder(packed.key(), packed.value());
        }
        addedKeys = added;
        packed.clear();
    }

    /// An iterator that ignores the writes made after it was opened.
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
