package moldau.streams.engine.store;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/// The databases that the process has open, and what they take of its memory. No class of RocksDB is loaded while
/// there is none, as a program need not have that library.
final class OpenDatabases {
    static final Set<DiskDatabase> ALL = ConcurrentHashMap.newKeySet();
    /// The bytes of restored entries that are buffered in all [DiskRestoreBuffer]s.
    static final AtomicLong LOADING_BYTES = new AtomicLong();

    private OpenDatabases() {}

    static long memtableBytes() {
        long bytes = 0;
        for (DiskDatabase each : ALL) bytes += each.memtableBytes();
        return bytes;
    }

    /// Returns the memory of all blocks, indexes and filters, excluding block caches that the application has
    /// configured.
    static long blockBytes() {
        long bytes = 0;
        DiskMemory shared = null;
        for (DiskDatabase each : ALL) {
            bytes += each.ownBlockBytes();
            if (each.memory() != null) shared = each.memory();
        }
        return shared == null ? bytes : bytes + shared.blockBytes();
    }
}
