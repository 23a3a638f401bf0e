package moldau.broker.connection;

/// Tells whether a connection is still open, without keeping the connection in memory. For all threads.
public final class Presence {
    private volatile boolean isGone;

    public boolean isGone() {
        return isGone;
    }

    /// The connection has closed.
    public void end() {
        isGone = true;
    }
}
