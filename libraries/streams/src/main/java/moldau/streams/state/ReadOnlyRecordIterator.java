package moldau.streams.state;

import java.io.Closeable;
import java.util.Iterator;
import moldau.streams.processor.api.ReadOnlyRecord;

/// Entries of a store as records. Must be closed.
public interface ReadOnlyRecordIterator<K, V> extends Iterator<ReadOnlyRecord<K, V>>, Closeable {
    @Override
    void close();
}
