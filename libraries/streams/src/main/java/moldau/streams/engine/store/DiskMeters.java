package moldau.streams.engine.store;

import java.math.BigInteger;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import moldau.client.engine.metrics.MetricGroup;
import moldau.streams.engine.metrics.StoreMeters;
import moldau.streams.processor.StateStoreContext;
import org.rocksdb.Statistics;
import org.rocksdb.TickerType;

/// The RocksDB metrics of a store, summed over its databases. Properties are fetched when a metric is read. Statistics
/// slow down every operation, and are collected only with `metrics.recording.level=DEBUG`.
final class DiskMeters {
    private static final List<String> SUMMED = List.of("num-entries-active-mem-table", "num-deletes-active-mem-table",
            "num-entries-imm-mem-tables", "num-deletes-imm-mem-tables", "num-immutable-mem-table",
            "cur-size-active-mem-table", "cur-size-all-mem-tables", "size-all-mem-tables", "mem-table-flush-pending",
            "num-running-flushes", "compaction-pending", "num-running-compactions",
            "estimate-pending-compaction-bytes", "total-sst-files-size", "live-sst-files-size", "num-live-versions",
            "estimate-num-keys", "estimate-table-readers-mem", "background-errors");
    private static final List<String> OF_CACHE =
            List.of("block-cache-capacity", "block-cache-usage", "block-cache-pinned-usage");

    /// For a database outside of any store.
    static final DiskMeters NONE = new DiskMeters(null, "", List::of);

    private final Supplier<Collection<DiskDatabase>> bases;
    private Statistics statistics;

    /// @param bases supplies the store's current databases; called from any thread
    DiskMeters(StateStoreContext context, String store, Supplier<Collection<DiskDatabase>> bases) {
        this.bases = bases;
        StoreMeters meters = context instanceof StoreContext own ? own.meters(store) : StoreMeters.NONE;
        MetricGroup group = meters.group().orElse(null);
        if (group == null) return;
        for (String each : SUMMED) show(group, each, () -> property(each).sum());
        for (String each : OF_CACHE) show(group, each, () -> sumOverCaches(each));
        if (!meters.isDebug()) return;
        statistics = new Statistics();
        meters.onClose(this::free);
        showStatistics(group);
    }

    /// Returns the statistics object that the store's databases share, or null if statistics are off.
    synchronized Statistics statistics() {
        return statistics;
    }

    private static void show(MetricGroup group, String property, LongSupplier value) {
        group.value(property, "RocksDB's property of this name.", () -> BigInteger.valueOf(value.getAsLong()));
    }

    private LongStream property(String name) {
        return bases.get().stream().mapToLong(each -> each.property("rocksdb." + name));
    }

    /// A cache that several segments share counts once.
    private long sumOverCaches(String name) {
        Map<Object, Long> byCache = new IdentityHashMap<>();
        for (DiskDatabase each : bases.get()) {
            byCache.merge(each.blockCache(), each.property("rocksdb." + name), Math::max);
        }
        return byCache.values().stream().mapToLong(Long::longValue).sum();
    }

    private void showStatistics(MetricGroup group) {
        DoubleSupplier stalledMicros = ticker(TickerType.STALL_MICROS);
        group.meter("bytes-written", "Bytes written.", ticker(TickerType.BYTES_WRITTEN))
                .meter("bytes-read", "Bytes read.", ticker(TickerType.BYTES_READ))
                .meter("memtable-bytes-flushed", "Bytes moved from memory to disk.",
                        ticker(TickerType.FLUSH_WRITE_BYTES))
                .rate("bytes-read-compaction-rate", "Bytes that compaction reads a second.",
                        ticker(TickerType.COMPACT_READ_BYTES))
                .rate("bytes-written-compaction-rate", "Bytes that compaction writes a second.",
                        ticker(TickerType.COMPACT_WRITE_BYTES))
                .gauge("write-stall-duration-total", "Microseconds for which writes were stalled.", stalledMicros)
                .average("write-stall-duration-avg", "The same for each write.", stalledMicros,
                        ticker(TickerType.WRITE_DONE_BY_SELF))
                .gauge("number-open-files", "SST files that are open.",
                        () -> bases.get().stream().mapToLong(DiskDatabase::fileCount).sum())
                .gauge("number-file-errors-total", "Files that could not be opened.",
                        ticker(TickerType.NO_FILE_ERRORS));
        ratio(group, "memtable", TickerType.MEMTABLE_HIT, TickerType.MEMTABLE_MISS);
        ratio(group, "block-cache-data", TickerType.BLOCK_CACHE_DATA_HIT, TickerType.BLOCK_CACHE_DATA_MISS);
        ratio(group, "block-cache-index", TickerType.BLOCK_CACHE_INDEX_HIT, TickerType.BLOCK_CACHE_INDEX_MISS);
        ratio(group, "block-cache-filter", TickerType.BLOCK_CACHE_FILTER_HIT, TickerType.BLOCK_CACHE_FILTER_MISS);
    }

    private void ratio(MetricGroup group, String name, TickerType hits, TickerType misses) {
        group.average(name + "-hit-ratio", "The hit ratio: the fraction of reads that found their data there.",
                ticker(hits), () -> count(hits) + count(misses));
    }

    private DoubleSupplier ticker(TickerType type) {
        return () -> count(type);
    }

    private synchronized double count(TickerType type) {
        return statistics == null ? Double.NaN : statistics.getTickerCount(type);
    }

    private synchronized void free() {
        statistics.close();
        statistics = null;
    }
}
