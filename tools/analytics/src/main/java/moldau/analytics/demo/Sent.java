package moldau.analytics.demo;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongSupplier;

/// How many views were sent, and how many had been sent a while ago: what is older than that and not
/// counted is lost. Kept by the sending end, which knows nothing of who counts.
final class Sent {
    /// As long as a fail-over and a commit take at the most.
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

    /// What must have arrived by now. Called about once a second.
    synchronized long due(long nowMs) {
        moments.add(new Moment(nowMs, count.getAsLong()));
        while (moments.getFirst().atMs <= nowMs - ON_THE_WAY_MS) due = moments.removeFirst().count;
        return due;
    }
}
