package moldau.streams.engine.store;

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
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.Statistics;

/// Options of a database, as Kafka Streams sets them, changed by `rocksdb.config.setter`.
final class DiskOptions {
    private static final long WRITE_BUFFER_BYTES = 16L << 20;
    private static final long BLOCK_CACHE_BYTES = 50L << 20;
    private static final long BLOCK_BYTES = 4096;
    private static final int BLOOM_BITS = 10;
    /// Of a buffer of writes.
    private static final double MEMORY_BLOOM_SHARE = 0.02;

    private final String store;
    private final Options given = new Options();
    /// Null if the process has one for all.
    private final org.rocksdb.Cache ownBlocks;
    private final BloomFilter bloom = new BloomFilter(BLOOM_BITS, false);
    private final RocksDBConfigSetter setter;
    private final DBOptions database;
    private final ColumnFamilyOptions family;

    /// @param statistics null for none
    DiskOptions(String store, Map<String, Object> configs, Statistics statistics) {
        this.store = store;
        DiskMemory shared = DiskMemory.of(configs);
        ownBlocks = shared == null ? new LRUCache(BLOCK_CACHE_BYTES) : null;
        given.setTableFormatConfig(new BlockBasedTableConfig()
                .setBlockCache(shared == null ? ownBlocks : shared.blocks())
                .setBlockSize(BLOCK_BYTES).setFormatVersion(6).setFilterPolicy(bloom));
        given.setWriteBufferSize(WRITE_BUFFER_BYTES);
        // Half of what is asked for is not there, as with each new window: that is known without a search.
        given.setMemtablePrefixBloomSizeRatio(MEMORY_BLOOM_SHARE).setMemtableWholeKeyFiltering(true);
        given.setCompressionType(CompressionType.NO_COMPRESSION);
        given.setCompactionStyle(CompactionStyle.UNIVERSAL);
        given.setMaxWriteBufferNumber(3);
        if (statistics != null) given.setStatistics(statistics);
        given.setCreateIfMissing(true);
        given.setInfoLogLevel(InfoLogLevel.ERROR_LEVEL);
        given.setMaxBackgroundJobs(Math.max(2, Runtime.getRuntime().availableProcessors()));
        Object named = configs.get(StreamsConfig.ROCKSDB_CONFIG_SETTER_CLASS_CONFIG);
        setter = named == null ? null : NamedClass.instance(NamedClass.of(
                StreamsConfig.ROCKSDB_CONFIG_SETTER_CLASS_CONFIG, named,
                RocksDBConfigSetter.class));
        if (setter != null) setter.setConfig(store, given, configs);
        // Data and offsets must reach the disk together.
        database = new DBOptions(given).setAtomicFlush(true).setCreateMissingColumnFamilies(true);
        if (shared != null) database.setWriteBufferManager(shared.buffers());
        family = new ColumnFamilyOptions(given);
    }

    /// Of a file that is written beside the database.
    Options whole() {
        return given;
    }

    DBOptions database() {
        return database;
    }

    ColumnFamilyOptions family() {
        return family;
    }

    void close() {
        if (setter != null) setter.close(store, given);
        family.close();
        database.close();
        given.close();
        bloom.close();
        if (ownBlocks != null) ownBlocks.close();
    }
}
