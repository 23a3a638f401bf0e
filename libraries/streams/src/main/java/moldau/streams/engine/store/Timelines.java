package moldau.streams.engine.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import moldau.client.common.utils.Bytes;

/// The entries of an in-memory window or session store, by key and time. Keys are also indexed in time buckets, for
/// time-range scans and for expiry. A key stays until its last bucket expires.
///
/// The task's thread writes and others may read, all under this object's monitor.
final class Timelines {
    private static final int BUCKETS = 64;

    private final TimedKeys keys = new TimedKeys();
    private final TreeMap<Long, List<TimedKey>> buckets = new TreeMap<>();
    private final long retentionMs;
    private final long bucketMs;
    private volatile long observedMs = -1;

    /// @param first the window start or session end, by which the entry expires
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

    /// Returns the earliest time that is within the retention.
    private long live() {
        return observedMs - retentionMs + 1;
    }

    private long lastOf(long bucket) {
        return Times.sum(bucket * bucketMs, bucketMs - 1);
    }

    /// Advances the store's observed stream time. Expired entries are hidden immediately, and removed with their
    /// bucket.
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

    /// Returns the entries in a key range and time range, sorted by time and then by key.
    ///
    /// @param keyFrom null is no bound
    /// @param keyTo null is no bound
    List<Entry> between(Bytes keyFrom, Bytes keyTo, long firstFrom, long firstTo) {
        List<Entry> found = unsorted(keyFrom, keyTo, firstFrom, firstTo);
        found.sort(Entry.ORDER);
        // Remove duplicates, because a key that was deleted and put again can be listed twice in a bucket.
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
