package moldau.broker.fetch;

import java.util.List;

/// Decides whether the response to a distant follower waits for a producer to refill its window of requests in flight.
/// Each fetch session has one, on the connection's event loop.
///
/// A fetch commits what the last response has carried, and a producer whose window was full then sends more. If the
/// response left at once, those writes would just miss it, and each would take two round trips instead of one. So it
/// leaves when a window is full again. That is the same moment for all followers, which keeps them in step.
final class RefillWait {
    /// A nearer follower is back about as soon as a producer has refilled its window.
    private static final long ROUND_TRIP_NANOS_MIN = 10_000_000;
    /// This is far below the time after which a follower counts as slow.
    private static final long WAIT_NANOS_MAX = 25_000_000;
    /// A short burst ends before any response waits.
    private static final int PRESSURE_MIN = 3;
    private static final int BACKOFF_RESPONSES_MAX = 64;

    private long askedNanos;
    private long answeredNanos;
    private long roundTripNanos;
    /// Rises with each response that carries a write that filled a window, and falls with each other one.
    private int pressure;
    /// Grows after each wait in vain, as when the producers are themselves far away.
    private int backoffResponses;
    private int responsesToSkip;
    /// What the current response had when it began to wait; 0 if it has not waited.
    private long bytesBeforeWait;

    /// A fetch has arrived.
    ///
    /// @return whether its response may have to wait
    boolean begin(long nowNanos) {
        askedNanos = nowNanos;
        roundTripNanos = nowNanos - answeredNanos;
        bytesBeforeWait = 0;
        if (roundTripNanos < ROUND_TRIP_NANOS_MIN) pressure = 0;
        return pressure >= PRESSURE_MIN && responsesToSkip == 0;
    }

    /// Returns how long a response with these findings waits at most, or 0 if it should leave.
    long waitNanos(List<Asked> read, long nowNanos) {
        if (hasIdled(nowNanos) || wasFilledAfter(askedNanos, read)) return 0;
        // A follower with a backlog has no room for further writes.
        for (Asked each : read) if (each.isCrowdedOut || each.recordBytes() > each.bytesMax / 2) return 0;
        if (!hasWaited()) bytesBeforeWait = bytes(read);
        return Math.min(roundTripNanos / 2, WAIT_NANOS_MAX);
    }

    boolean hasWaited() {
        return bytesBeforeWait > 0;
    }

    /// The response leaves.
    void end(List<Asked> read, long nowNanos) {
        if (hasIdled(nowNanos)) pressure = 0;
        if (wasFilledAfter(answeredNanos, read)) pressure = Math.min(pressure + 1, PRESSURE_MIN + 1);
        else if (pressure > 0) pressure--;
        answeredNanos = nowNanos;
        if (responsesToSkip > 0) responsesToSkip--;
        if (!hasWaited()) return;
        // A wait that gains only the last write of a window counts too, because it brings the window together again.
        if (wasFilledAfter(askedNanos, read) || bytes(read) >= 2 * bytesBeforeWait) {
            backoffResponses /= 2;
        } else {
            responsesToSkip = backoffResponses;
            backoffResponses = Math.min(2 * backoffResponses + 1, BACKOFF_RESPONSES_MAX);
        }
    }

    private boolean hasIdled(long nowNanos) {
        return nowNanos - askedNanos > roundTripNanos;
    }

    private static long bytes(List<Asked> read) {
        long bytes = 0;
        for (Asked each : read) bytes += each.recordBytes();
        return bytes;
    }

    private static boolean wasFilledAfter(long nanos, List<Asked> read) {
        for (Asked each : read) if (each.windowFilledNanos > nanos) return true;
        return false;
    }
}
