package moldau.streams.engine.store;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import moldau.client.common.utils.Bytes;

/// Entries by key and time, in memory, as long as they are young enough. Keys are also noted in
/// buckets of time, to find what is in a stretch of time and what has grown old.
final class Timelines {
    private static final int BUCKETS = 64;

    private final Index<Timeline> byKey = new Index<>();
    private final ConcurrentSkipListMap<Long, Set<Bytes>> buckets = new ConcurrentSkipListMap<>();
    private final long retentionMs;
    private final long bucketMs;
    private volatile long observedMs = -1;

    /// @param first the time that entries are kept by
    record Entry(Bytes key, long first, long second, byte[] value) {
        static final Comparator<Entry> ORDER = Comparator.comparingLong(Entry::first)
                .thenComparing(Entry::key).thenComparingLong(Entry::second);
    }

    Timelines(long retentionMs) {
        this.retentionMs = retentionMs;
        this.bucketMs = Math.max(1, retentionMs / BUCKETS);
    }

    /// The first time that is not too old.
    private long live() {
        return observedMs - retentionMs + 1;
    }

    /// Moves the store's time on; then old entries are hidden, and soon forgotten.
    ///
    /// @return false if an entry of this time is too old
    boolean observe(long first) {
        if (first > observedMs) {
            observedMs = first;
            while (!buckets.isEmpty() && (buckets.firstKey() + 1) * bucketMs <= live()) {
                for (Bytes key : buckets.pollFirstEntry().getValue()) forget(key);
            }
        }
        return first >= live();
    }

    private void forget(Bytes key) {
        Timeline timeline = byKey.get(key);
        if (timeline == null) return;
        timeline.trim(live());
        if (timeline.isEmpty()) byKey.remove(key);
    }

    /// @param value null removes
    void put(Bytes key, long first, long second, byte[] value) {
        Timeline timeline = byKey.get(key);
        if (timeline == null) {
            if (value == null) return;
            timeline = new Timeline();
            byKey.put(key, timeline);
        }
        long bucket = Math.floorDiv(first, bucketMs);
        if (value != null && bucket != timeline.bucket) {
            timeline.bucket = bucket;
            buckets.computeIfAbsent(bucket, _ -> ConcurrentHashMap.newKeySet()).add(key);
        }
        timeline.put(first, second, value);
        if (value == null && timeline.isEmpty()) byKey.remove(key);
    }

    byte[] get(Bytes key, long first, long second) {
        if (first < live()) return null;
        Timeline timeline = byKey.get(key);
        return timeline == null ? null : timeline.get(first, second);
    }

    /// One key's entries between both times, both included; null if there are none.
    Timeline.Part part(Bytes key, long firstFrom, long firstTo) {
        Timeline timeline = byKey.get(key);
        return timeline == null ? null : timeline.part(Math.max(firstFrom, live()), firstTo);
    }

    /// Entries of keys between both, in a stretch of time, by time and then by key.
    ///
    /// @param keyFrom null is no bound
    /// @param keyTo null is no bound
    List<Entry> between(Bytes keyFrom, Bytes keyTo, long firstFrom, long firstTo) {
        long from = Math.max(Math.max(firstFrom, live()), 0);
        List<Entry> found = new ArrayList<>();
        if (firstTo < from) return found;
        Set<Bytes> keys = new HashSet<>();
        for (Set<Bytes> bucket : buckets.subMap(Math.floorDiv(from, bucketMs), true,
                Math.floorDiv(firstTo, bucketMs), true).values()) {
            keys.addAll(bucket);
        }
        for (Bytes key : keys) {
            if (keyFrom != null && key.compareTo(keyFrom) < 0
                    || keyTo != null && key.compareTo(keyTo) > 0) {
                continue;
            }
            Timeline.Part part = part(key, from, firstTo);
            if (part == null) continue;
            for (int i = 0; i < part.firsts().length; i++) {
                found.add(new Entry(key, part.firsts()[i], part.seconds()[i], part.values()[i]));
            }
        }
        found.sort(Entry.ORDER);
        return found;
    }

    void clear() {
        byKey.clear();
        buckets.clear();
    }
}
