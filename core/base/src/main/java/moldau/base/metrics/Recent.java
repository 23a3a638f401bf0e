package moldau.base.metrics;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Turns cumulative histograms into recent ones. The window is the last one to two minutes, or the time since the last
/// read if that is longer. Readers of metrics may call it from any thread.
public final class Recent {
    private static final long KEPT_NANOS = 60_000_000_000L;

    private record Key(Metric metric, List<String> tags) {}

    private record Kept(HistogramSnapshot older, HistogramSnapshot newer, long atNanos) {}

    private final Map<Key, Kept> kept = new HashMap<>();

    /// Returns the recent part of a histogram.
    ///
    /// @param now the cumulative histogram
    public synchronized HistogramSnapshot of(Metric metric, List<String> tags, HistogramSnapshot now, long nowNanos) {
        var key = new Key(metric, tags);
        Kept known = kept.get(key);
        if (known == null) known = new Kept(HistogramSnapshot.NONE, HistogramSnapshot.NONE, nowNanos);
        if (nowNanos - known.atNanos >= KEPT_NANOS) known = new Kept(known.newer, now, nowNanos);
        kept.put(key, known);
        return now.since(known.older);
    }
}
