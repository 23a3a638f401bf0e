package moldau.streams.engine.store;

import java.util.Map;
import moldau.client.common.config.ConfigException;
import moldau.streams.StreamsSettings;
import org.rocksdb.LRUCache;
import org.rocksdb.WriteBufferManager;

/// What all databases of a process take together, if `moldau.state.memory.max.bytes` bounds it: one
/// cache of blocks, to which buffers of writes are charged.
final class DiskMemory {
    private static DiskMemory shared;

    private final long bytesMax;
    private final org.rocksdb.Cache blocks;
    private final WriteBufferManager buffers;

    private DiskMemory(long bytesMax) {
        this.bytesMax = bytesMax;
        this.blocks = new LRUCache(bytesMax, -1, true);
        this.buffers = new WriteBufferManager(bytesMax / 2, blocks);
    }

    /// The memory of this process; null if it has no bound. It stays, as databases come and go.
    ///
    /// @throws ConfigException if another application of the process set another bound
    static synchronized DiskMemory of(Map<String, Object> configs) {
        Object set = configs.get(StreamsSettings.MOLDAU_STATE_MEMORY_MAX_BYTES.key());
        long bytesMax = set == null ? -1 : Long.parseLong(set.toString().trim());
        if (bytesMax < 0) return null;
        if (shared == null) shared = new DiskMemory(bytesMax);
        if (shared.bytesMax != bytesMax) {
            throw new ConfigException(StreamsSettings.MOLDAU_STATE_MEMORY_MAX_BYTES.key(), bytesMax,
                    "it bounds the whole process, where " + shared.bytesMax + " is in force");
        }
        return shared;
    }

    org.rocksdb.Cache blocks() {
        return blocks;
    }

    WriteBufferManager buffers() {
        return buffers;
    }
}
