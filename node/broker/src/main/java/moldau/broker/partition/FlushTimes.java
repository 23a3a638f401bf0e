package moldau.broker.partition;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import moldau.base.LogDir;
import moldau.base.metrics.Histogram;
import moldau.base.metrics.HistogramSnapshot;
import moldau.base.metrics.Metric;
import moldau.base.metrics.Readings;
import moldau.base.metrics.RecentHistogram;

/// How long one shard's flushes take. Only [#tell] may be called outside its event loop.
///
/// Kafka's metric has all flushes. That of a directory leaves out those in the background, because they may write a
/// whole segment, and would make a healthy disk look slow.
final class FlushTimes {
    private static final Metric ALL = new Metric("kafka.log", "LogFlushStats", "LogFlushRateAndTimeMs",
            Metric.Kind.TIMER, "Log flushes to disk (fsync) and their duration");
    private static final Metric AWAITED = Metric.times("moldau", "", "disk_flush_ms",
            "Duration of the flushes (fsync) that writes wait for, counted once for each partition");

    private record Awaited(Histogram sinceStart, RecentHistogram recent) {}

    private final Histogram all = new Histogram();
    private final Map<LogDir, Awaited> awaited = new ConcurrentHashMap<>();

    /// Allocates only for a directory's first flush.
    void add(Partition partition, long nanos, boolean isAwaited) {
        all.add(nanos);
        if (!isAwaited) return;
        long nowNanos = partition.shard().clock().nowNanos();
        Awaited times = awaited.get(partition.directory());
        if (times == null) {
            times = new Awaited(new Histogram(), new RecentHistogram(nowNanos));
            awaited.put(partition.directory(), times);
        }
        times.sinceStart.add(nanos);
        times.recent.add(nanos, nowNanos);
    }

    Map<LogDir, HistogramSnapshot> recent(long nowNanos) {
        var found = new HashMap<LogDir, HistogramSnapshot>();
        awaited.forEach((directory, times) -> found.put(directory, times.recent.snapshot(nowNanos)));
        return found;
    }

    void tell(Readings to) {
        to.spread(ALL, all);
        awaited.forEach((directory, times) -> to.spread(AWAITED, times.sinceStart, "directory", directory.path()));
    }
}
