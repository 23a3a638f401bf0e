package moldau.streams.state;

import java.io.Closeable;
import java.util.Iterator;
import moldau.streams.KeyValue;

/// Entries of a store, one after the other. Must be closed.
public interface KeyValueIterator<K, V> extends Iterator<KeyValue<K, V>>, Closeable {
    @Override
    void close();

    /// The key that [#next] will return.
    ///
    /// @throws java.util.NoSuchElementException if there is none
    K peekNextKey();
}
