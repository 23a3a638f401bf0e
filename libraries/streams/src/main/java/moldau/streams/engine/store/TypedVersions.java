package moldau.streams.engine.store;

import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import moldau.client.common.serialization.Serde;
import moldau.client.common.utils.Bytes;
import moldau.streams.query.MultiVersionedKeyQuery;
import moldau.streams.query.PositionBound;
import moldau.streams.query.Query;
import moldau.streams.query.QueryConfig;
import moldau.streams.query.QueryResult;
import moldau.streams.query.ResultOrder;
import moldau.streams.query.VersionedKeyQuery;
import moldau.streams.state.VersionedBytesStore;
import moldau.streams.state.VersionedKeyValueStore;
import moldau.streams.state.VersionedRecord;
import moldau.streams.state.VersionedRecordIterator;

/// The serde and change-logging layer of a versioned store. It has no cache, because every write is a separate version.
///
/// Compaction keeps only the last record of a key. So that record is always the key's newest version or tombstone.
final class TypedVersions<K, V>
        implements VersionedKeyValueStore<K, V>, TypedLifecycle.Store, StoreRewrite.Source {
    private final boolean logging;
    private final Keys<K> keys;
    private final ElementFormat.Timestamped<V> format;
    private final TypedLifecycle<VersionedBytesStore> lifecycle;

    TypedVersions(
            VersionedBytesStore inner, boolean logging, Serde<K> keySerde, Serde<V> valueSerde) {
        this.logging = logging;
        this.keys = new Keys<>(keySerde);
        this.format = new ElementFormat.Timestamped<>(valueSerde);
        this.lifecycle = new TypedLifecycle<>(VersionedBytesStore.class, inner, keys, format, keys::read);
    }

    @Override
    public TypedLifecycle<?> lifecycle() {
        return lifecycle;
    }

    private VersionedBytesStore timed() {
        return lifecycle.timed();
    }

    /// The layout is plain, because the inner store takes the timestamp as a separate argument.
    @Override
    public ValueLayout layout() {
        return ValueLayout.PLAIN;
    }

    @Override
    public long put(K key, V value, long timestamp) {
        Bytes bytes = keys.write(key);
        byte[] valueBytes = format.valueBytes(value, lifecycle.context().headers());
        long validTo = timed().put(bytes, valueBytes, timestamp);
        log(bytes, new VersionRow.Version(timestamp, valueBytes), validTo);
        return validTo;
    }

    /// It puts a tombstone, because the inner store's `delete` does not say what became of it.
    @Override
    public VersionedRecord<V> delete(K key, long timestamp) {
        Bytes bytes = keys.write(key);
        byte[] before = lifecycle.inner().get(bytes, timestamp);
        long[] validTo = new long[1];
        lifecycle.context().meters(name())
                .time("delete", () -> validTo[0] = lifecycle.inner().put(bytes, null, timestamp));
        log(bytes, new VersionRow.Version(timestamp, null), validTo[0]);
        return validTo[0] == PUT_RETURN_CODE_NOT_PUT ? null : record(before);
    }

    /// @param validTo what the inner store has answered to the put
    private void log(Bytes key, VersionRow.Version version, long validTo) {
        if (!logging || validTo == PUT_RETURN_CODE_NOT_PUT) return;
        log(key, version);
        if (validTo != PUT_RETURN_CODE_VALID_TO_UNDEFINED) log(key, newest(key, validTo));
    }

    private void log(Bytes key, VersionRow.Version version) {
        lifecycle.context().log(name(), key.get(), version.value(), version.begin(), null);
    }

    /// Returns the newest version of a key, which may be a tombstone.
    ///
    /// @param from the time of any of its versions
    private VersionRow.Version newest(Bytes key, long from) {
        VersionedBytesStore inner = lifecycle.inner();
        if (inner instanceof DiskVersions disk) return disk.newestVersion(key);
        if (inner.get(key) instanceof byte[] latest) {
            return new VersionRow.Version(Longs.at(latest, 0), ValueLayout.TIMESTAMPED.value(latest));
        }
        // A custom store tells when the next version begins only in its answer to a put, so each is put once more.
        for (long time = from; ; ) {
            long next = inner.put(key, ValueLayout.TIMESTAMPED.value(inner.get(key, time)), time);
            if (next <= time) return new VersionRow.Version(time, null);
            time = next;
        }
    }

    /// Versions before the history retention are left out. A restore would reject them, and after a compaction they
    /// would be all that their keys have.
    @Override
    public StoreRewrite rewrite() {
        if (!(inner() instanceof DiskVersions disk)) return null;
        return StoreRewrite.of(disk.rows(), row -> {
            Bytes key = DiskVersions.keyOf(row.key);
            for (VersionRow.Version each : disk.restorable(row)) log(key, each);
        }, _ -> false);
    }

    @Override
    public VersionedRecord<V> get(K key) {
        return record(timed().get(keys.write(key)));
    }

    @Override
    public VersionedRecord<V> get(K key, long asOfTimestamp) {
        return record(timed().get(keys.write(key), asOfTimestamp));
    }

    private VersionedRecord<V> record(byte[] stored) {
        return stored == null
                ? null : new VersionedRecord<>(format.value(stored), Longs.at(stored, 0));
    }

    @Override
    public <R> QueryResult<R> query(
            Query<R> query, PositionBound positionBound, QueryConfig config) {
        if ((Object) query instanceof MultiVersionedKeyQuery<?, ?> many && from(many) > to(many)) {
            throw new IllegalArgumentException("The query asks for versions from " + many.fromTime().get() + " to "
                    + many.toTime().get() + ", which is earlier. Swap the two.");
        }
        return TypedLifecycle.Store.super.query(query, positionBound, config);
    }

    @Override
    @SuppressWarnings("unchecked")
    public Object answer(Query<?> query, PositionedRead read) {
        if ((Object) query instanceof MultiVersionedKeyQuery<?, ?> many && inner() instanceof DiskVersions disk) {
            return versions(disk, (MultiVersionedKeyQuery<K, V>) many, read);
        }
        if (!((Object) query instanceof VersionedKeyQuery<?, ?> one)) return StoreQueries.UNKNOWN;
        Bytes key = keys.write((K) one.key());
        if (one.asOfTimestamp().isEmpty()) return record(read.of(() -> timed().get(key)));
        long time = one.asOfTimestamp().get().toEpochMilli();
        if (!(inner() instanceof DiskVersions disk)) return record(read.of(() -> timed().get(key, time)));
        List<VersionedRecord<byte[]>> valid = read.of(() -> disk.versions(key, time, time));
        return valid.isEmpty() ? null : typed(valid.getFirst());
    }

    private static long from(MultiVersionedKeyQuery<?, ?> query) {
        return query.fromTime().map(Instant::toEpochMilli).orElse(Long.MIN_VALUE);
    }

    private static long to(MultiVersionedKeyQuery<?, ?> query) {
        return query.toTime().map(Instant::toEpochMilli).orElse(Long.MAX_VALUE);
    }

    /// Newest first, unless the other order is asked for.
    private VersionedRecordIterator<V> versions(
            DiskVersions disk, MultiVersionedKeyQuery<K, V> query, PositionedRead read) {
        Bytes key = keys.write(query.key());
        List<VersionedRecord<byte[]>> all = read.of(() -> disk.versions(key, from(query), to(query)));
        Iterator<VersionedRecord<byte[]>> found =
                (query.resultOrder() == ResultOrder.ASCENDING ? all : all.reversed()).iterator();
        return new VersionedRecordIterator<>() {
            private boolean isClosed;

            @Override
            public boolean hasNext() {
                if (isClosed) throw new IllegalStateException("This iterator is closed; query the store again.");
                return found.hasNext();
            }

            @Override
            public VersionedRecord<V> next() {
                if (!hasNext()) throw new NoSuchElementException();
                return typed(found.next());
            }

            @Override
            public void close() {
                isClosed = true;
            }
        };
    }

    private VersionedRecord<V> typed(VersionedRecord<byte[]> stored) {
        V value = format.logged(stored.value());
        return stored.validTo().map(end -> new VersionedRecord<>(value, stored.timestamp(), end))
                .orElseGet(() -> new VersionedRecord<>(value, stored.timestamp()));
    }
}
