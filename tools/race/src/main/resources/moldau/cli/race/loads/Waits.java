import java.util.TreeMap;
import java.util.TreeSet;

/// Tracks the latency of one kind of call since a failure. Latency counts from each call's scheduled time, which avoids
/// coordinated omission.
final class Waits {
    private static final long SECOND = 1_000_000_000;
    /// The threshold for a slow call: a quarter of a late follower's delay, and far more than a healthy write takes.
    private static final long SLOW_NANOS = SECOND / 4;
    /// The cluster counts as recovered this long after its slowest call has ended, unless a slow call is pending.
    private static final long QUICK_NANOS = 3 * SECOND;

    private static final class Second {
        int calls;
        int slowCalls;
        long lastSlowEndNanos;
    }

    private final TreeSet<Long> open = new TreeSet<>();
    private final TreeMap<Long, Second> seconds = new TreeMap<>();
    private long beganNanos = System.nanoTime();
    private long longestNanos;
    private long longestEndNanos = beganNanos;

    synchronized void begin() {
        seconds.clear();
        beganNanos = System.nanoTime();
        longestNanos = 0;
        longestEndNanos = beganNanos;
    }

    synchronized void started(long dueNanos) {
        open.add(dueNanos);
    }

    synchronized void ended(long dueNanos) {
        open.remove(dueNanos);
        long nowNanos = System.nanoTime();
        long tookNanos = nowNanos - Math.max(dueNanos, beganNanos);
        Second second = seconds.computeIfAbsent((dueNanos - beganNanos) / SECOND, _ -> new Second());
        second.calls++;
        if (tookNanos > SLOW_NANOS) {
            second.slowCalls++;
            second.lastSlowEndNanos = nowNanos;
        }
        if (tookNanos > longestNanos) {
            longestNanos = tookNanos;
            longestEndNanos = nowNanos;
        }
    }

    synchronized boolean hasRecovered() {
        long nowNanos = System.nanoTime();
        return nowNanos - longestEndNanos > QUICK_NANOS && (open.isEmpty() || nowNanos - open.first() < SLOW_NANOS);
    }

    synchronized double longestSeconds() {
        return longestNanos / (double) SECOND;
    }

    /// Returns the time from the failure to the end of the last second whose 99th percentile was slow.
    synchronized double slowSeconds() {
        if (!open.isEmpty() && System.nanoTime() - open.first() > SLOW_NANOS) return Double.POSITIVE_INFINITY;
        return seconds.values().stream().filter(each -> each.slowCalls * 100 > each.calls)
                .mapToLong(each -> each.lastSlowEndNanos - beganNanos).max().orElse(0) / (double) SECOND;
    }
}
