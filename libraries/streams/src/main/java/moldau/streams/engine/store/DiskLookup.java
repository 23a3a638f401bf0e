package moldau.streams.engine.store;

import java.nio.ByteBuffer;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/// Reads single values through direct buffers. With byte arrays, RocksDB's Java binding throws and catches a C++
/// exception for each missing key, which costs three times as much as the lookup.
final class DiskLookup {
    private static final int KEY_BYTES_MAX = 1 << 10;
    private static final int VALUE_BYTES_FIRST = 4 << 10;
    /// The maximum size of the value buffer. A larger value needs a second lookup.
    private static final int VALUE_BYTES_MAX = 256 << 10;
    private static final ReadOptions READING = new ReadOptions();
    private static final ThreadLocal<DiskLookup> OF_THREAD = ThreadLocal.withInitial(DiskLookup::new);

    private final ByteBuffer keyBuffer = ByteBuffer.allocateDirect(KEY_BYTES_MAX);
    private ByteBuffer valueBuffer = ByteBuffer.allocateDirect(VALUE_BYTES_FIRST);

    private DiskLookup() {}

    /// Returns the value of a key, or null if there is none.
    static byte[] get(RocksDB db, ColumnFamilyHandle family, byte[] key) throws RocksDBException {
        // A virtual thread probably reads only once, and its direct buffers would linger until garbage collection.
        if (key.length > KEY_BYTES_MAX || Thread.currentThread().isVirtual()) return db.get(family, key);
        return OF_THREAD.get().read(db, family, key);
    }

    private byte[] read(RocksDB db, ColumnFamilyHandle family, byte[] key) throws RocksDBException {
        int length = db.get(family, READING, keyBuffer.clear().put(key).flip(), valueBuffer.clear());
        if (length == RocksDB.NOT_FOUND) return null;
        if (length > valueBuffer.capacity()) {
            if (length <= VALUE_BYTES_MAX) valueBuffer =
                    ByteBuffer.allocateDirect(Integer.highestOneBit(length - 1) * 2);
            return db.get(family, key);
        }
        byte[] value = new byte[length];
        valueBuffer.get(0, value);
        return value;
    }
}
