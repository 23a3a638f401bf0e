package moldau.streams.state;

import java.io.Closeable;

/// One key's entries by the time their windows begin. Must be closed.
public interface WindowStoreIterator<V> extends KeyValueIterator<Long, V>, Closeable {
    @Override
    void close();
}
