package moldau.test;

import moldau.wire.message.Api;

/// A fault that a test has injected into a node. It applies to requests that arrive afterwards, also after a restart,
/// until it has affected the given number of requests or is closed.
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

    /// Returns how many requests the fault has affected, so that a test can check that it took effect.
    public synchronized long hits() {
        return hits;
    }

    /// Ends the fault.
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

    /// Counts one request as affected.
    ///
    /// @return false if the fault has already ended
    synchronized boolean strike() {
        if (left == 0) return false;
        left--;
        hits++;
        return true;
    }
}
