package moldau.base.metrics;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// What is recent of spreads that count from the start: the last one to two minutes, or all since the last
/// time somebody asked if that is longer. For the side that asks, from any thread.
public final class Recent {
    private static final long KEPT_NANOS = 60_000_000_000L;

    private record Key(Metric metric, List<String> tags) {}

    private record Kept(Spread older, Spread newer, long atNanos) {}

    private final Map<Key, Kept> kept = new HashMap<>();

    /// @param now all up to this moment
    public synchronized Spread of(Metric metric, List<String> tags, Spread now, long nowNanos) {
        var key = new Key(metric, tags);
        Kept known = kept.get(key);
        if (known == null) known = new Kept(Spread.NONE, Spread.NONE, nowNanos);
        if (nowNanos - known.atNanos >= KEPT_NANOS) known = new Kept(known.newer, now, nowNanos);
        kept.put(key, known);
        return now.since(known.older);
    }
}
