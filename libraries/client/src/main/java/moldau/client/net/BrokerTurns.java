package moldau.client.net;

/// Whose turn it is to be asked about the cluster. A broker that is cut off from the others answers promptly with what
/// it knew, so a client that has to ask again and again moves on to the next. Callable from any thread.
final class BrokerTurns {
    /// For how long one broker is asked in vain.
    static final long TURN_MS = 500;
    /// A question that comes this long after the last one is a new one.
    private static final long APART_MS = 3_000;

    private int turn;
    private long sinceMs;
    private long lastMs = Long.MIN_VALUE / 2;

    /// Notes a question, and returns how many brokers to pass over.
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
