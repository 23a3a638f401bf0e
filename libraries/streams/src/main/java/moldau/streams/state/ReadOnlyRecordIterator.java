package moldau.streams.state;

import java.io.Closeable;
import java.util.Iterator;
import moldau.streams.processor.api.ReadOnlyRecord;

/// An iterator over the entries of a store, as records. You must close it.
public interface ReadOnlyRecordIterator<K, V> extends Iterator<ReadOnlyRecord<K, V>>, Closeable {
    @Override
    void close();
}
