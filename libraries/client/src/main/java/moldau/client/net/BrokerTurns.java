package moldau.client.net;

/// Rotates the broker that gets metadata requests. An isolated broker responds promptly with stale metadata, so a
/// client that keeps refreshing moves on to the next broker. It is thread-safe.
final class BrokerTurns {
    /// How long repeated requests go to the same broker.
    static final long TURN_MS = 500;
    /// A request that comes this long after the previous one does not count as a repetition.
    private static final long APART_MS = 3_000;

    private int turn;
    private long sinceMs;
    private long lastMs = Long.MIN_VALUE / 2;

    /// Records a request, and returns how many brokers of the list to skip.
    synchronized int next(long nowMs) {
        if (nowMs - lastMs > APART_MS) sinceMs = nowMs;
        lastMs = nowMs;
        if (nowMs - sinceMs >= TURN_MS) {
            turn = turn + 1 & Integer.MAX_VALUE;
            sinceMs = nowMs;
        }
        return turn;
    }
}
