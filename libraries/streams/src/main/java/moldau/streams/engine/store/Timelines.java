package moldau.streams.engine.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import moldau.client.common.utils.Bytes;

/// Entries by key and time, in memory, as long as they are young enough. Keys are also noted in buckets of time, to
/// find what is in a stretch of time and what has grown old. A key stays until its last bucket goes.
///
/// The task's thread writes, others may read: all hold the lock.
final class Timelines {
    private static final int BUCKETS = 64;

    private final TimedKeys keys = new TimedKeys();
    private final TreeMap<Long, List<TimedKey>> buckets = new TreeMap<>();
    private final long retentionMs;
    private final long bucketMs;
    private volatile long observedMs = -1;

    /// @param first the time that entries are kept by
    record Entry(byte[] bytes, long first, long second, byte[] value) {
        static final Comparator<Entry> ORDER = Comparator.comparingLong(Entry::first)
                .thenComparing(Entry::bytes, Arrays::compareUnsigned).thenComparingLong(Entry::second);

        Bytes key() {
            return Bytes.wrap(bytes);
        }
    }

    Timelines(long retentionMs) {
        this.retentionMs = retentionMs;
        this.bucketMs = Math.max(1, retentionMs / BUCKETS);
    }

    /// The first time that is not too old.
    private long live() {
        return observedMs - retentionMs + 1;
    }

    private long lastOf(long bucket) {
        return Times.sum(bucket * bucketMs, bucketMs - 1);
    }

    /// Moves the store's time on; then old entries are hidden, and soon forgotten.
    ///
    /// @return false if an entry of this time is too old
    boolean observe(long first) {
        if (first > observedMs) advance(first);
        return first >= live();
    }

    private synchronized void advance(long timeMs) {
        observedMs = timeMs;
        while (!buckets.isEmpty() && lastOf(buckets.firstKey()) < live()) {
            for (TimedKey key : buckets.pollFirstEntry().getValue()) {
                key.trim(live());
                if (key.isEmpty()) keys.remove(key);
            }
        }
    }

    /// @param value null removes
    synchronized void put(Bytes bytes, long first, long second, byte[] value) {
        assert first >= live() : "an entry of " + first + " would never be forgotten";
        TimedKey key = value == null ? keys.find(bytes.get()) : keys.findOrAdd(bytes.get());
        if (key == null) return;
        long bucket = Math.floorDiv(first, bucketMs);
        if (value != null && bucket != key.bucket && !key.hasBetween(bucket * bucketMs, lastOf(bucket))) {
            key.bucket = bucket;
            buckets.computeIfAbsent(bucket, _ -> new ArrayList<>()).add(key);
        }
        key.put(first, second, value);
    }

    synchronized byte[] get(Bytes bytes, long first, long second) {
        TimedKey key = first < live() ? null : keys.find(bytes.get());
        return key == null ? null : key.get(first, second);
    }

    /// One key's entries between both times, both included; null if there are none.
    synchronized Timeline.Part part(Bytes bytes, long firstFrom, long firstTo) {
        TimedKey key = keys.find(bytes.get());
        return key == null ? null : key.part(Math.max(firstFrom, live()), firstTo);
    }

    /// Entries of keys between both, in a stretch of time, by time and then by key.
    ///
    /// @param keyFrom null is no bound
    /// @param keyTo null is no bound
    List<Entry> between(Bytes keyFrom, Bytes keyTo, long firstFrom, long firstTo) {
        List<Entry> found = unsorted(keyFrom, keyTo, firstFrom, firstTo);
        found.sort(Entry.ORDER);
        // A key that left a bucket and came back is noted there twice.
        int kept = 0;
        for (Entry entry : found) {
            if (kept == 0 || Entry.ORDER.compare(found.get(kept - 1), entry) != 0) found.set(kept++, entry);
        }
        return found.subList(0, kept);
    }

    private synchronized List<Entry> unsorted(Bytes keyFrom, Bytes keyTo, long firstFrom, long firstTo) {
        long from = Math.max(Math.max(firstFrom, live()), 0);
        List<Entry> found = new ArrayList<>();
        if (firstTo < from) return found;
        buckets.subMap(from / bucketMs, true, firstTo / bucketMs, true).forEach((bucket, noted) -> {
            for (TimedKey key : noted) {
                if (keyFrom != null && Arrays.compareUnsigned(key.bytes, keyFrom.get()) < 0
                        || keyTo != null && Arrays.compareUnsigned(key.bytes, keyTo.get()) > 0) {
                    continue;
                }
                Timeline.Part part = key.part(Math.max(from, bucket * bucketMs), Math.min(firstTo, lastOf(bucket)));
                for (int i = 0; i < part.firsts().length; i++) {
                    found.add(new Entry(key.bytes, part.firsts()[i], part.seconds()[i], part.values()[i]));
                }
            }
        });
        return found;
    }

    synchronized void clear() {
        keys.clear();
        buckets.clear();
    }
}
