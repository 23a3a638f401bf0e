package moldau.streams.engine.store;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import moldau.client.engine.metrics.MetricGroup;
import moldau.streams.StreamsConfig;
import moldau.streams.engine.config.StreamsSettings;
import moldau.streams.engine.metrics.InstanceMetrics;

/// Divides memory among an instance's threads, and reports their usage as metrics. Limits such as the cache size apply
/// per instance. `moldau.state.memory.max.bytes` applies to the whole process, so its instances share it.
public final class InstanceMemory {
    /// The instances that have a memory limit and running threads. This list's monitor guards dividing the memory.
    private static final List<InstanceMemory> BOUNDED = new ArrayList<>();
    /// Longer queues make a thread no faster, because its consumer reads ahead.
    private static final long QUEUED_BYTES_MAX = 2 << 20;

    private final StreamsConfig config;
    private final MemoryShares shares;
    private volatile List<ThreadMemory> threads = List.of();

    public InstanceMemory(StreamsConfig config) {
        this.config = config;
        this.shares = MemoryShares.of(config.originals());
    }

    /// Returns the heap limit for the uncommitted writes of all of an instance's tasks together.
    public static long uncommittedBytesMax(StreamsConfig config) {
        long asked = config.getLong(StreamsSettings.STATESTORE_UNCOMMITTED_MAX_BYTES.key());
        return Math.min(MemoryShares.of(config.originals()).uncommitted(),
                asked < 0 ? Long.MAX_VALUE : Math.min(asked, Runtime.getRuntime().maxMemory() / 8));
    }

    /// How many threads share the bound of the process, with those that are about to start; at least 1.
    public static int boundedThreads() {
        synchronized (BOUNDED) {
            return Math.max(1, BOUNDED.stream().mapToInt(each -> Math.max(each.threads.size(),
                    each.config.getInt(StreamsConfig.NUM_STREAM_THREADS_CONFIG))).sum());
        }
    }

    /// @param all threads that the instance has from now on
    public void share(List<ThreadMemory> all) {
        synchronized (BOUNDED) {
            threads = List.copyOf(all);
            BOUNDED.remove(this);
            if (shares.isBounded() && !all.isEmpty()) BOUNDED.add(this);
            if (!shares.isBounded()) limit(1);
            for (InstanceMemory each : BOUNDED) each.limit(boundedThreads());
        }
    }

    private void limit(int sharing) {
        for (ThreadMemory each : threads) {
            each.cache.resize(config.cacheBytes() / threads.size());
            each.cache.bound(shares.caches() / sharing);
            each.uncommittedBytesMax =
                    Math.min(uncommittedBytesMax(config) / threads.size(), shares.uncommitted() / sharing);
            // Task queues get half of the input memory. The other half is for the consumer's prefetched data.
            each.waitingBytesMax = Math.min(QUEUED_BYTES_MAX, shares.input() / 2 / sharing);
        }
    }

    public void show(InstanceMetrics metrics, String clientId) {
        MetricGroup group = metrics.group("stream-memory-metrics", "client-id", clientId)
                .gauge("max-bytes", "The memory limit of the process; NaN if it has none.",
                        () -> shares.isBounded() ? shares.bytesMax() : Double.NaN)
                .gauge("restoring-bytes", "Of changelogs, waiting to be written; in the process.",
                        OpenDatabases.LOADING_BYTES::get)
                .gauge("memtable-bytes", "RocksDB's memtables, in the process.", OpenDatabases::memtableBytes)
                .gauge("block-cache-bytes", "RocksDB's blocks, indexes and filters, in the process.",
                        OpenDatabases::blockBytes);
        show(group, "cache-bytes", "Caches of stores.", each -> each.cache.bytes());
        show(group, "suppression-bytes", "Buffers of suppress.", each -> each.cache.suppressedBytes());
        show(group, "uncommitted-bytes", "Changes that wait for their commit.", each -> each.uncommittedBytes);
        show(group, "input-bytes", "Records that wait in tasks.", each -> each.waitingBytes);
        show(group, "output-bytes", "Records that wait to be written.", each -> each.outputBytes.getAsLong());
    }

    private void show(MetricGroup group, String name, String description, ToLongFunction<ThreadMemory> bytes) {
        group.gauge(name, description, () -> threads.stream().mapToLong(bytes).sum());
    }
}
