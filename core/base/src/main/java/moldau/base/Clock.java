package moldau.base;

/// Time as one node sees it.
public interface Clock {
    /// Monotonic, in nanoseconds from an arbitrary origin, and never wraps around. All timeouts, leases and deadlines
    /// use it.
    long nowNanos();

    /// Milliseconds since 1970 UTC. May jump both ways: record timestamps and retention only.
    long wallMs();

    /// Monotonic, in milliseconds, from the same origin as [#nowNanos].
    default long nowMs() {
        return nowNanos() / 1_000_000;
    }

    /// What [#nowNanos] shows `ms` from now, or [Saturating#NEVER] if it cannot count that far.
    default long nanosIn(long ms) {
        return Saturating.plus(nowNanos(), Saturating.nanos(ms));
    }

    /// The first value of [#nowNanos] at which [#nowMs] has passed `deadlineMs`, so that a timer is never early.
    static long nanosPast(long deadlineMs) {
        return Saturating.nanos(Saturating.plus(deadlineMs, 1));
    }
}
