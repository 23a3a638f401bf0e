package moldau.broker.quota;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

/// The buckets of one kind of quota, by their tags. Clients choose their own ids, so the number of buckets and the
/// length of tags are limited. Thread-safe.
final class QuotaBuckets {
    private static final List<String> OVERFLOW = List.of("overflow", "true");
    private static final long SECOND = 1_000_000_000L;
    /// How long an idle client's bucket and metrics are kept.
    private static final long IDLE_NANOS = 3_600 * SECOND;

    private final Map<List<String>, QuotaBucket> all = new ConcurrentHashMap<>();
    private final double burstSeconds;
    private final int bucketsMax;
    private long sweptNanos;

    /// @param bucketsMax beyond so many that are in use at once, newcomers share one
    QuotaBuckets(double burstSeconds, int bucketsMax, long nowNanos) {
        this.bucketsMax = bucketsMax;
        this.burstSeconds = burstSeconds;
        this.sweptNanos = nowNanos - SECOND;
    }

    QuotaBucket of(QuotaRules.Grant grant, long nowNanos) {
        QuotaBucket known = all.get(grant.tags());
        return (known != null ? known : begin(grant, nowNanos)).limit(grant.perSecond(), nowNanos);
    }

    private synchronized QuotaBucket begin(QuotaRules.Grant grant, long nowNanos) {
        List<String> tags = grant.tags().stream()
                .map(each -> each.substring(0, Math.min(each.length(), QuotaRules.TAG_CHARS_MAX))).toList();
        boolean isFull = all.size() >= bucketsMax;
        if (nowNanos - sweptNanos >= (isFull ? SECOND : IDLE_NANOS)) sweep(isFull ? 0 : IDLE_NANOS, nowNanos);
        return all.computeIfAbsent(all.size() >= bucketsMax && !all.containsKey(tags) ? OVERFLOW : tags,
                _ -> new QuotaBucket(grant.perSecond(), burstSeconds, nowNanos));
    }

    private synchronized void sweep(long idleNanos, long nowNanos) {
        sweptNanos = nowNanos;
        all.values().removeIf(each -> each.isSpare(idleNanos, nowNanos));
    }

    /// Drops the full buckets that have been idle for an hour, and visits the rest.
    void each(long nowNanos, BiConsumer<List<String>, QuotaBucket> to) {
        all.values().removeIf(each -> each.isSpare(IDLE_NANOS, nowNanos));
        all.forEach(to);
    }

    /// Forgets all debts and savings.
    void clear() {
        all.clear();
    }
}
