package moldau.streams.state;

import java.io.Closeable;

/// An iterator over one key's values, by window start. You must close it.
public interface WindowStoreIterator<V> extends KeyValueIterator<Long, V>, Closeable {
    @Override
    void close();
}
