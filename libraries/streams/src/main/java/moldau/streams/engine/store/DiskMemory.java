package moldau.streams.engine.store;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import moldau.client.common.config.ConfigException;
import moldau.streams.engine.config.StreamsSettings;
import org.rocksdb.LRUCache;
import org.rocksdb.WriteBufferManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The memory that all RocksDB databases of a process share under `moldau.state.memory.max.bytes`. One cache holds
/// blocks, indexes and filters, and memtables are charged to it, up to half its size. The fixed overhead of an open
/// database cannot be charged, so room is reserved for it outside the cache.
///
/// RocksDB flushes only the database that is being written to. Idle memtables would crowd out the others, so writers
/// periodically check the memtables of all databases.
final class DiskMemory {
    private static final Logger LOG = LoggerFactory.getLogger(DiskMemory.class);
    /// The approximate overhead of an open database outside the cache, and the most that is reserved for all of them.
    private static final long BASE_BYTES = 256 << 10;
    private static final long BASES_BYTES_MAX = 256 << 20;
    /// The smallest block cache with which RocksDB works.
    private static final long BYTES_MIN = 1 << 20;
    /// The fraction of the cache that is prioritized for indexes and filters, which every lookup needs.
    private static final double INDEX_SHARE = 0.3;
    /// Memtable sizes are checked whenever 1/CHECKS_PER_BUDGET of their budget has been written. They grow by
    /// several times that.
    private static final int CHECKS_PER_BUDGET = 64;
    private static DiskMemory shared;

    private final long bound;
    private final long memtableBytesMax;
    private final org.rocksdb.Cache blocks;
    private final WriteBufferManager buffers;
    private final AtomicLong writtenBytes = new AtomicLong();
    private final long usersMax;
    private int users;
    private boolean hasWarned;
    private boolean isClosed;

    private record Held(DiskDatabase base, long bytes) {}

    private DiskMemory(MemoryShares shares) {
        long basesBytes = Math.min(BASES_BYTES_MAX, shares.disk() / 2);
        long bytesMax = Math.max(BYTES_MIN, shares.disk() - basesBytes);
        this.usersMax = basesBytes / BASE_BYTES;
        this.bound = shares.bytesMax();
        this.memtableBytesMax = bytesMax / 2;
        this.blocks = new LRUCache(bytesMax, -1, false, INDEX_SHARE);
        this.buffers = new WriteBufferManager(memtableBytesMax, blocks);
    }

    /// Returns the shared memory, which one database may use until it calls [#leave]. Returns null if no limit is set.
    ///
    /// @throws ConfigException if another application of the process has databases open under another bound
    static DiskMemory join(MemoryShares shares) {
        if (!shares.isBounded()) return null;
        synchronized (DiskMemory.class) {
            if (shared == null) shared = new DiskMemory(shares);
            if (shared.bound != shares.bytesMax()) {
                throw new ConfigException(StreamsSettings.MOLDAU_STATE_MEMORY_MAX_BYTES.key(), shares.bytesMax(),
                        "it limits the whole process, where " + shared.bound + " already applies");
            }
            if (++shared.users > shared.usersMax) shared.warn();
            return shared;
        }
    }

    private void warn() {
        if (hasWarned) return;
        hasWarned = true;
        LOG.warn("{}={} has room for {} open databases, one for each store, partition and segment of time. Each one"
                + " more takes about {} KB beyond it. Raise it, or spread the tasks over more instances.",
                StreamsSettings.MOLDAU_STATE_MEMORY_MAX_BYTES.key(), bound, usersMax, BASE_BYTES >> 10);
    }

    void leave() {
        synchronized (DiskMemory.class) {
            if (--users > 0) return;
            shared = null;
            isClosed = true;
            buffers.close();
            blocks.close();
        }
    }

    org.rocksdb.Cache blocks() {
        return blocks;
    }

    WriteBufferManager buffers() {
        return buffers;
    }

    long memtableBytesMax() {
        return memtableBytesMax;
    }

    long blockBytes() {
        long memtableBytes = memtables().stream().mapToLong(Held::bytes).sum();
        synchronized (DiskMemory.class) {
            return isClosed ? 0 : Math.max(0, blocks.getUsage() - memtableBytes);
        }
    }

    private List<Held> memtables() {
        List<Held> all = new ArrayList<>();
        for (DiskDatabase each : OpenDatabases.ALL) {
            if (each.memory() == this) all.add(new Held(each, each.memtableBytes()));
        }
        return all;
    }

    /// Called after each write. If memtables exceed three quarters of their budget, the writer flushes the largest
    /// ones.
    void wrote(long bytes) {
        if (writtenBytes.addAndGet(bytes) < memtableBytesMax / CHECKS_PER_BUDGET) return;
        synchronized (this) {
            writtenBytes.set(0);
            List<Held> all = memtables();
            long heldBytes = all.stream().mapToLong(Held::bytes).sum();
            if (heldBytes <= memtableBytesMax / 4 * 3) return;
            all.sort(Comparator.comparingLong(Held::bytes).reversed());
            for (Held each : all) {
                if (heldBytes <= memtableBytesMax / 8 * 5) break;
                each.base.emptyMemtables();
                heldBytes -= each.bytes;
            }
        }
    }
}
