package moldau.streams.engine.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListSet;
import moldau.client.common.utils.Bytes;
import moldau.streams.KeyValue;
import moldau.streams.processor.StateStore;
import moldau.streams.processor.StateStoreContext;
import moldau.streams.state.KeyValueIterator;
import moldau.streams.state.VersionedBytesStore;
import moldau.streams.state.VersionedKeyValueStore;
import moldau.streams.state.VersionedRecord;

/// A versioned bytes store in RocksDB, in `<task>/rocksdb/<store>`. The latest version of a key is stored as
/// `i64 -1, key` -> `i64 begin, value`. Older versions are in a [VersionRow] of the time segment in which their
/// validity ended, under `i64 end / interval, key`.
final class DiskVersions implements VersionedBytesStore, DelegatingStore {
    private static final long LATEST = -1;

    private final long historyMs;
    private final long segmentMs;
    private final DiskSingle database;
    /// The ids of the time segments that have rows.
    private final ConcurrentSkipListSet<Long> segments = new ConcurrentSkipListSet<>();
    private final DiskLifecycle lifecycle;
    private DiskDatabase base;
    private volatile long observedMs = -1;

    DiskVersions(String name, long historyMs, long segmentMs) {
        this.historyMs = historyMs;
        this.segmentMs = segmentMs;
        this.database = new DiskSingle(name, this::hasSameInterval);
        this.lifecycle = new DiskLifecycle(name, database, _ -> DiskValues.unchanged(ValueLayout.PLAIN));
    }

    @Override
    public StateStore lifecycle() {
        return lifecycle;
    }

    @Override
    public void init(StateStoreContext context, StateStore root) {
        lifecycle.init(context, root);
        base = database.base();
        observedMs = base.streamTimeMs();
        segments.addAll(firstRowEnds(base).keySet());
        context.register(root, (RestoresRecords) (key, value, timestampMs, _) ->
                put(Bytes.wrap(key), value, timestampMs));
    }

    /// Whether existing rows use the current segment interval, which changes if the application changes the retention.
    private boolean hasSameInterval(DiskDatabase found) {
        return firstRowEnds(found).entrySet().stream().allMatch(each -> each.getValue() / segmentMs == each.getKey());
    }

    /// Finds the non-empty segments by seeking from each to the next.
    ///
    /// @return the end time of each segment's first row, by segment id
    private static Map<Long, Long> firstRowEnds(DiskDatabase found) {
        Map<Long, Long> ends = new HashMap<>();
        for (long from = 0; ; ) {
            try (KeyValueIterator<Bytes, byte[]> entries = found.range(key(from, new byte[0]), null, false)) {
                if (!entries.hasNext()) return ends;
                KeyValue<Bytes, byte[]> first = entries.next();
                long segment = Longs.at(first.key.get(), 0);
                if (segment == LATEST) return ends;
                ends.put(segment, Longs.at(first.value, 0));
                from = segment + 1;
            }
        }
    }

    private static byte[] key(long segment, byte[] key) {
        byte[] bytes = new byte[8 + key.length];
        Longs.put(bytes, 0, segment);
        System.arraycopy(key, 0, bytes, 8, key.length);
        return bytes;
    }

    private VersionRow row(long segment, Bytes key) {
        byte[] row = base.get(key(segment, key.get()));
        return row == null ? null : VersionRow.read(row);
    }

    private void write(long segment, Bytes key, VersionRow row) {
        segments.add(segment);
        base.put(key(segment, key.get()), row.write());
    }

    @Override
    public long put(Bytes key, byte[] value, long timestamp) {
        synchronized (lifecycle.progress()) {
            long validTo = putVersion(key, value, timestamp);
            lifecycle.advance();
            return validTo;
        }
    }

    private long putVersion(Bytes key, byte[] value, long timestamp) {
        if (timestamp < observedMs - historyMs) {
            lifecycle.expired();
            return VersionedKeyValueStore.PUT_RETURN_CODE_NOT_PUT;
        }
        if (timestamp > observedMs) {
            observedMs = timestamp;
            base.advanceStreamTime(timestamp);
            dropOldRows();
        }
        byte[] latest = base.get(key(LATEST, key.get()));
        if (latest == null) return putAfterGap(key, value, timestamp);
        long begin = Longs.at(latest, 0);
        if (timestamp < begin) return putBefore(key, value, timestamp, begin);
        if (timestamp > begin) {
            end(key, new VersionRow.Version(begin, ValueLayout.TIMESTAMPED.value(latest)), timestamp);
        } else if (value == null) {
            endNothing(key, timestamp);
        }
        setLatest(key, value, timestamp);
        return VersionedKeyValueStore.PUT_RETURN_CODE_VALID_TO_UNDEFINED;
    }

    private void setLatest(Bytes key, byte[] value, long timestamp) {
        base.put(key(LATEST, key.get()), ValueLayout.TIMESTAMPED.stored(value, timestamp, null));
    }

    /// Moves a version that was the latest to the row of the time at which it ends.
    private void end(Bytes key, VersionRow.Version version, long end) {
        long segment = end / segmentMs;
        VersionRow row = row(segment, key);
        List<VersionRow.Version> versions = new ArrayList<>(row == null ? List.of() : row.versions());
        versions.add(version);
        write(segment, key, new VersionRow(end, versions));
    }

    /// Records a tombstone at this time, unless the key's newest row already ends there.
    private void endNothing(Bytes key, long time) {
        VersionRow newest = newest(key);
        if (newest == null || newest.end() != time) {
            write(time / segmentMs, key, new VersionRow(time, List.of()));
        }
    }

    private VersionRow newest(Bytes key) {
        for (long segment : segments.descendingSet()) {
            VersionRow row = row(segment, key);
            if (row != null) return row;
        }
        return null;
    }

    /// Puts a version for a key without a latest version: the key is new, or was deleted at the end of its newest row.
    private long putAfterGap(Bytes key, byte[] value, long timestamp) {
        VersionRow newest = newest(key);
        if (newest != null && timestamp < newest.end()) {
            return putBefore(key, value, timestamp, newest.end());
        }
        if (newest != null && timestamp > newest.end()) {
            end(key, new VersionRow.Version(newest.end(), null), timestamp);
        } else if (newest == null && value == null) {
            endNothing(key, timestamp);
        }
        setLatest(key, value, timestamp);
        return VersionedKeyValueStore.PUT_RETURN_CODE_VALID_TO_UNDEFINED;
    }

    /// Inserts an out-of-order version, which ends the previous version and is valid until the next. This is rare, so
    /// it simply reads and rewrites all of the key's rows.
    ///
    /// @param last the time at which the history in the key's rows ends
    private long putBefore(Bytes key, byte[] value, long timestamp, long last) {
        SortedMap<Long, byte[]> versions = endedVersions(key);
        versions.put(timestamp, value);
        SortedMap<Long, List<VersionRow.Version>> rows = new TreeMap<>();
        Map<Long, Long> ends = new HashMap<>();
        Iterator<Long> next = versions.keySet().iterator();
        next.next();
        long validTo = last;
        for (Map.Entry<Long, byte[]> version : versions.entrySet()) {
            long end = next.hasNext() ? next.next() : last;
            long segment = end / segmentMs;
            rows.computeIfAbsent(segment, _ -> new ArrayList<>())
                    .add(new VersionRow.Version(version.getKey(), version.getValue()));
            ends.put(segment, end);
            if (version.getKey() == timestamp) validTo = end;
        }
        for (long segment : segments) {
            if (!rows.containsKey(segment)) base.put(key(segment, key.get()), null);
        }
        rows.forEach((segment, all) -> write(segment, key, new VersionRow(ends.get(segment), all)));
        return validTo;
    }

    /// The values of a key's versions other than the newest, by the time at which they begin.
    private NavigableMap<Long, byte[]> endedVersions(Bytes key) {
        NavigableMap<Long, byte[]> versions = new TreeMap<>();
        for (long segment : segments) {
            VersionRow row = row(segment, key);
            if (row == null) continue;
            for (VersionRow.Version each : row.versions()) versions.put(each.begin(), each.value());
        }
        return versions;
    }

    /// Returns a key's latest version or the tombstone that has ended it; null if the store knows nothing of the key.
    VersionRow.Version newestVersion(Bytes key) {
        if (get(key) instanceof byte[] latest) {
            return new VersionRow.Version(Longs.at(latest, 0), ValueLayout.TIMESTAMPED.value(latest));
        }
        return newest(key) instanceof VersionRow row ? new VersionRow.Version(row.end(), null) : null;
    }

    /// All rows and latest versions, as the database has them.
    KeyValueIterator<Bytes, byte[]> rows() {
        return base.range(null, null, false);
    }

    static Bytes keyOf(Bytes rowKey) {
        return Bytes.wrap(Arrays.copyOfRange(rowKey.get(), Long.BYTES, rowKey.get().length));
    }

    /// Returns the versions that are now in the time span of one of [#rows], and then the key's newest. Only those are
    /// returned that a put would still accept.
    List<VersionRow.Version> restorable(KeyValue<Bytes, byte[]> row) {
        Bytes key = keyOf(row.key);
        long oldestMs = observedMs - historyMs;
        VersionRow.Version newest = newestVersion(key);
        if (newest == null || newest.begin() < oldestMs) return List.of();
        long end = Longs.at(row.value, 0);
        long begin = Longs.at(row.key.get(), 0) == LATEST ? end : VersionRow.read(row.value).begin();
        List<VersionRow.Version> found = new ArrayList<>();
        endedVersions(key).subMap(begin, true, end, true).forEach((time, value) -> {
            if (time >= oldestMs) found.add(new VersionRow.Version(time, value));
        });
        found.add(newest);
        return found;
    }

    /// Deletes the segments that are older than the history retention.
    private void dropOldRows() {
        long oldest = Math.floorDiv(observedMs - historyMs, segmentMs);
        while (!segments.isEmpty() && segments.first() < oldest) {
            long segment = segments.pollFirst();
            base.deleteRange(key(segment, new byte[0]), key(segment + 1, new byte[0]));
        }
    }

    @Override
    public byte[] get(Bytes key) {
        return base.get(key(LATEST, key.get()));
    }

    @Override
    public byte[] get(Bytes key, long asOfTimestamp) {
        byte[] latest = get(key);
        if (latest != null && Longs.at(latest, 0) <= asOfTimestamp) return latest;
        if (asOfTimestamp < observedMs - historyMs) return null;
        for (long segment : segments.descendingSet()) {
            if (segment < asOfTimestamp / segmentMs) return null;
            VersionRow row = row(segment, key);
            if (row == null) continue;
            if (row.end() <= asOfTimestamp) return null;
            if (row.begin() > asOfTimestamp) continue;
            VersionRow.Version found = row.at(asOfTimestamp);
            return found == null
                    ? null : ValueLayout.TIMESTAMPED.stored(found.value(), found.begin(), null);
        }
        return null;
    }

    /// Returns the versions of a key that were valid at any time in the range, oldest first. For a range before the
    /// history retention, only the latest version is considered.
    List<VersionedRecord<byte[]>> versions(Bytes key, long from, long to) {
        List<VersionedRecord<byte[]>> found = new ArrayList<>();
        for (long segment : to < observedMs - historyMs ? Set.<Long>of() : segments) {
            VersionRow row = row(segment, key);
            if (row == null) continue;
            for (int i = 0; i < row.versions().size(); i++) {
                VersionRow.Version each = row.versions().get(i);
                long end = i + 1 < row.versions().size()
                        ? row.versions().get(i + 1).begin() : row.end();
                if (each.value() != null && end > from && each.begin() <= to) {
                    found.add(new VersionedRecord<>(each.value(), each.begin(), end));
                }
            }
        }
        byte[] latest = get(key);
        if (latest != null && Longs.at(latest, 0) <= to) {
            found.add(new VersionedRecord<>(
                    ValueLayout.TIMESTAMPED.value(latest), Longs.at(latest, 0)));
        }
        return found;
    }

    @Override
    public byte[] delete(Bytes key, long timestamp) {
        byte[] before = get(key, timestamp);
        long validTo = put(key, null, timestamp);
        return validTo == VersionedKeyValueStore.PUT_RETURN_CODE_NOT_PUT ? null : before;
    }

    @Override
    public void put(Bytes key, byte[] value) {
        throw byTime();
    }

    @Override
    public byte[] putIfAbsent(Bytes key, byte[] value) {
        throw byTime();
    }

    @Override
    public void putAll(List<KeyValue<Bytes, byte[]>> entries) {
        throw byTime();
    }

    @Override
    public byte[] delete(Bytes key) {
        throw byTime();
    }

    @Override
    public KeyValueIterator<Bytes, byte[]> range(Bytes from, Bytes to) {
        throw new UnsupportedOperationException("A versioned store supports lookups by key, not range queries.");
    }

    @Override
    public KeyValueIterator<Bytes, byte[]> all() {
        throw new UnsupportedOperationException("A versioned store supports lookups by key, and cannot be listed.");
    }

    private static UnsupportedOperationException byTime() {
        return new UnsupportedOperationException(
                "Each change of a versioned store needs a timestamp.");
    }

    @Override
    public long approximateNumEntries() {
        return base.count();
    }
}
