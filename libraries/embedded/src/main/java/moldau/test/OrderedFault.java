package moldau.test;

import moldau.wire.message.Api;

/// A fault that a test has ordered of a node. It holds for requests that arrive from then on, also after a restart,
/// until it has struck as often as ordered or is closed.
public final class OrderedFault implements AutoCloseable {
    private final Api api;
    private final Effect effect;
    private long left;
    private long hits;

    sealed interface Effect {}

    record Refusal(short error) implements Effect {}

    record Loss() implements Effect {}

    record Delay(long nanos) implements Effect {}

    OrderedFault(Api api, long times, Effect effect) {
        this.api = api;
        this.left = times;
        this.effect = effect;
    }

    /// How many requests it has struck so far: a test can make sure that it did.
    public synchronized long hits() {
        return hits;
    }

    /// Later requests are left alone.
    @Override
    public synchronized void close() {
        left = 0;
    }

    Api api() {
        return api;
    }

    Effect effect() {
        return effect;
    }

    synchronized boolean isOver() {
        return left == 0;
    }

    /// @return false if it is over
    synchronized boolean strike() {
        if (left == 0) return false;
        left--;
        hits++;
        return true;
    }
}
