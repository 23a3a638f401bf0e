package moldau.analytics.demo;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongSupplier;

/// Tracks how many page views have been sent, independently of the Streams program. One that was sent some time ago and
/// is still not counted shows as missing.
final class Sent {
    /// The time allowed for a page view to be counted, which covers a failover and a commit.
    private static final long ON_THE_WAY_MS = 15_000;

    private record Moment(long atMs, long count) {}

    private final LongSupplier count;
    private final Deque<Moment> moments = new ArrayDeque<>();
    private long due;

    Sent(LongSupplier count) {
        this.count = count;
    }

    long count() {
        return count.getAsLong();
    }

    /// Returns how many page views should have been counted by now. It is called about once a second.
    synchronized long due(long nowMs) {
        moments.add(new Moment(nowMs, count.getAsLong()));
        while (moments.getFirst().atMs <= nowMs - ON_THE_WAY_MS) due = moments.removeFirst().count;
        return due;
    }
}
