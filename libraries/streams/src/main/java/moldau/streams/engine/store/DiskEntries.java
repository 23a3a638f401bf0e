package moldau.streams.engine.store;

import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.function.Consumer;
import moldau.client.common.utils.Bytes;
import moldau.streams.KeyValue;
import moldau.streams.errors.InvalidStateStoreException;
import moldau.streams.state.KeyValueIterator;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/// An iterator over a RocksDB database. Unless it is closed, it holds memory until the database closes.
final class DiskEntries implements KeyValueIterator<Bytes, byte[]> {
    private final RocksIterator inner;
    private final byte[] from;
    private final byte[] to;
    private final boolean backwards;
    private final DiskValues values;
    private final DiskErrors errors;
    private final Consumer<DiskEntries> onClose;
    private KeyValue<Bytes, byte[]> next;
    /// Why the entry after the last one could not be read; null if nothing has failed.
    private RocksDBException failure;
    private boolean closed;

    DiskEntries(RocksIterator inner, byte[] from, byte[] to, boolean backwards, DiskValues values,
            DiskErrors errors, Consumer<DiskEntries> onClose) {
        this.errors = errors;
        this.values = values;
        this.inner = inner;
        this.from = from;
        this.to = to;
        this.backwards = backwards;
        this.onClose = onClose;
        if (backwards) {
            if (to == null) inner.seekToLast();
            else inner.seekForPrev(to);
        } else if (from == null) {
            inner.seekToFirst();
        } else {
            inner.seek(from);
        }
        read();
    }

    /// Overlays these entries with uncommitted writes, which must have the same order and the database's value format.
    KeyValueIterator<Bytes, byte[]> below(Iterator<KeyValue<Bytes, byte[]>> changes) {
        return new MergedIterator<>(this, new Iterator<>() {
            @Override
            public boolean hasNext() {
                return changes.hasNext();
            }

            @Override
            public KeyValue<Bytes, byte[]> next() {
                KeyValue<Bytes, byte[]> change = changes.next();
                return new KeyValue<>(Bytes.wrap(change.key.get().clone()),
                        change.value == null ? null : values.read(change.value.clone()));
            }
        }, backwards ? Comparator.reverseOrder() : Comparator.naturalOrder());
    }

    private void read() {
        next = null;
        if (!inner.isValid()) {
            // A RocksDB iterator becomes invalid both on an error and at the end of the data, so check its status.
            try {
                inner.status();
            } catch (RocksDBException failed) {
                failure = failed;
            }
            return;
        }
        byte[] key = inner.key();
        boolean inside = backwards ? from == null || Arrays.compareUnsigned(key, from) >= 0
                : to == null || Arrays.compareUnsigned(key, to) <= 0;
        if (inside) next = new KeyValue<>(Bytes.wrap(key), values.read(inner.value()));
    }

    @Override
    public synchronized boolean hasNext() {
        if (closed) {
            throw new InvalidStateStoreException("The iterator, or its store, is closed");
        }
        if (failure != null) throw errors.of("read", failure);
        return next != null;
    }

    @Override
    public synchronized KeyValue<Bytes, byte[]> next() {
        if (!hasNext()) throw new NoSuchElementException();
        KeyValue<Bytes, byte[]> taken = next;
        if (backwards) inner.prev();
        else inner.next();
        read();
        return taken;
    }

    @Override
    public synchronized Bytes peekNextKey() {
        if (!hasNext()) throw new NoSuchElementException();
        return next.key;
    }

    @Override
    public synchronized void close() {
        if (closed) return;
        closed = true;
        inner.close();
        onClose.accept(this);
    }
}
