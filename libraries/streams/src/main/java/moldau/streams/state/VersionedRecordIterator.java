package moldau.streams.state;

import java.io.Closeable;
import java.util.Iterator;

/// An iterator over the versions of one key. You must close it.
public interface VersionedRecordIterator<V> extends Iterator<VersionedRecord<V>>, Closeable {
    @Override
    void close();
}
