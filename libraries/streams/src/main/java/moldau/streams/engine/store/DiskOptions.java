package moldau.streams.engine.store;

import java.time.Duration;
import java.util.Map;
import moldau.client.common.config.NamedClass;
import moldau.streams.StreamsConfig;
import moldau.streams.state.RocksDBConfigSetter;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompactionStyle;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.Statistics;

/// Options of a database, as Kafka Streams sets them, changed by `rocksdb.config.setter`.
final class DiskOptions {
    private static final long WRITE_BUFFER_BYTES = 16L << 20;
    private static final long BLOCK_CACHE_BYTES = 50L << 20;
    private static final long BLOCK_BYTES = 4096;
    /// Files of this age are rewritten, so that deleted values leave the disk.
    private static final long REWRITE_SECONDS = Duration.ofDays(14).toSeconds();
    private static final int BLOOM_BITS = 10;
    /// The size of a memtable's Bloom filter, as a fraction of the write buffer.
    private static final double MEMORY_BLOOM_SHARE = 0.02;
    /// The arena block size by which a memtable grows, for small column families and for all under a memory limit.
    private static final long SMALL_STEP_BYTES = 16 << 10;
    /// Small I/O buffers for use under a memory limit, because a process can have hundreds of databases.
    private static final long FILE_BUFFER_BYTES = 16 << 10;
    private static final long READ_AHEAD_BYTES = 128 << 10;
    /// Under a memory limit, the total memtable budget is divided by these to cap one memtable and its Bloom filter.
    private static final int MEMTABLES_MIN = 4;
    private static final int MEMORY_BLOOMS = 4096;

    private final String store;
    private boolean isCompressionChosen;
    private final Options given = new Options() {
        @Override
        public Options setCompressionType(CompressionType type) {
            isCompressionChosen = true;
            return super.setCompressionType(type);
        }
    };
    /// The process-wide RocksDB memory. Null if no memory limit is set.
    private final DiskMemory shared;
    /// This database's own block cache. Null if the process has a shared one.
    private final org.rocksdb.Cache ownBlocks;
    private final TableOptions tables = new TableOptions();
    private final BloomFilter bloom = new BloomFilter(BLOOM_BITS, false);
    private final RocksDBConfigSetter setter;
    private final DBOptions database;
    private final ColumnFamilyOptions family;
    private final ColumnFamilyOptions smallFamily;

    /// RocksDB's class does not tell which cache a config setter has given it.
    private static final class TableOptions extends BlockBasedTableConfig {

        private org.rocksdb.Cache blocks;

        @Override
        public BlockBasedTableConfig setBlockCache(org.rocksdb.Cache cache) {
            blocks = cache;
            return super.setBlockCache(cache);
        }
    }

    /// @param statistics null for none
    DiskOptions(String store, Map<String, Object> configs, Statistics statistics) {
        this.store = store;
        shared = DiskMemory.join(MemoryShares.of(configs));
        ownBlocks = shared == null ? new LRUCache(BLOCK_CACHE_BYTES) : null;
        tables.setBlockCache(shared == null ? ownBlocks : shared.blocks())
                .setBlockSize(BLOCK_BYTES).setFormatVersion(6).setFilterPolicy(bloom);
        given.setWriteBufferSize(WRITE_BUFFER_BYTES);
        // Many lookups miss, such as the first of each new window. A memtable Bloom filter answers them without a
        // search.
        given.setMemtablePrefixBloomSizeRatio(MEMORY_BLOOM_SHARE).setMemtableWholeKeyFiltering(true);
        given.setCompressionType(CompressionType.NO_COMPRESSION);
        isCompressionChosen = false;
        given.setCompactionStyle(CompactionStyle.UNIVERSAL);
        given.setPeriodicCompactionSeconds(REWRITE_SECONDS);
        given.setMaxWriteBufferNumber(3);
        if (statistics != null) given.setStatistics(statistics);
        given.setCreateIfMissing(true);
        // RocksDB would reserve a write buffer's worth of disk for the write-ahead log of each database, however small.
        given.setAllowFAllocate(false);
        given.setInfoLogLevel(InfoLogLevel.ERROR_LEVEL);
        given.setMaxBackgroundJobs(Math.max(2, Runtime.getRuntime().availableProcessors()));
        if (shared != null) bound();
        given.setTableFormatConfig(tables);
        try {
            setter = setter(configs);
            if (setter != null) setter.setConfig(store, given, configs);
        } catch (Throwable failed) {
            free();
            throw failed;
        }
        // Data and offsets must reach the disk together.
        database = new DBOptions(given).setAtomicFlush(true).setCreateMissingColumnFamilies(true);
        family = new ColumnFamilyOptions(given);
        smallFamily = new ColumnFamilyOptions(given).setMemtablePrefixBloomSizeRatio(0)
                .setArenaBlockSize(SMALL_STEP_BYTES);
    }

    private static RocksDBConfigSetter setter(Map<String, Object> configs) {
        Object named = configs.get(StreamsConfig.ROCKSDB_CONFIG_SETTER_CLASS_CONFIG);
        return named == null ? null : NamedClass.instance(
                NamedClass.of(StreamsConfig.ROCKSDB_CONFIG_SETTER_CLASS_CONFIG, named, RocksDBConfigSetter.class));
    }

    /// Moves all memory that grows with the data into the shared cache. Indexes and filters are partitioned, because
    /// those of whole files would evict each other.
    private void bound() {
        tables.setCacheIndexAndFilterBlocks(true).setCacheIndexAndFilterBlocksWithHighPriority(true)
                .setIndexType(IndexType.kTwoLevelIndexSearch).setPartitionFilters(true)
                .setPinTopLevelIndexAndFilter(true);
        long bufferBytes = Math.min(WRITE_BUFFER_BYTES, shared.memtableBytesMax() / MEMTABLES_MIN);
        double bloomShare = (double) shared.memtableBytesMax() / MEMORY_BLOOMS / bufferBytes;
        given.setWriteBufferManager(shared.buffers()).setWriteBufferSize(bufferBytes)
                .setMemtablePrefixBloomSizeRatio(Math.min(MEMORY_BLOOM_SHARE, bloomShare))
                .setArenaBlockSize(SMALL_STEP_BYTES).setWritableFileMaxBufferSize(FILE_BUFFER_BYTES)
                .setCompactionReadaheadSize(READ_AHEAD_BYTES).setTableCacheNumshardbits(1);
    }

    /// Returns the process-wide RocksDB memory, or null if no memory limit is set.
    DiskMemory memory() {
        return shared;
    }

    /// Returns an object that is the same for all databases that are known to share their block cache.
    Object blockCache() {
        return tables.blocks == null ? this : tables.blocks;
    }

    /// Whether the config setter has set a compression type, even if that is none.
    boolean isCompressionChosen() {
        return isCompressionChosen;
    }

    long ownBlockBytes() {
        return ownBlocks == null ? 0 : ownBlocks.getUsage();
    }

    /// Returns the options for writing an external SST file.
    Options whole() {
        return given;
    }

    DBOptions database() {
        return database;
    }

    /// @param hasData true for the data column family; false for that of the offsets or of an older format
    ColumnFamilyOptions family(boolean hasData) {
        return hasData ? family : smallFamily;
    }

    void close() {
        try {
            if (setter != null) setter.close(store, given);
        } finally {
            smallFamily.close();
            family.close();
            database.close();
            free();
        }
    }

    private void free() {
        given.close();
        bloom.close();
        if (ownBlocks != null) ownBlocks.close();
        if (shared != null) shared.leave();
    }
}
