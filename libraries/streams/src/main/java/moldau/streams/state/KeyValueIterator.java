package moldau.streams.state;

import java.io.Closeable;
import java.util.Iterator;
import moldau.streams.KeyValue;

/// An iterator over the entries of a store. You must close it.
public interface KeyValueIterator<K, V> extends Iterator<KeyValue<K, V>>, Closeable {
    @Override
    void close();

    /// Returns the key of the entry that [#next] will return.
    ///
    /// @throws java.util.NoSuchElementException if there is none
    K peekNextKey();
}
