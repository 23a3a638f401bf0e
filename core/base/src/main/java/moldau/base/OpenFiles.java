package moldau.base;

/// How a node shares out the descriptors that its process may have (`ulimit -n`), so that no file fails to open
/// because connections have taken them, or other files have.
///
/// ```text
///   | reserve | files of logs: kept open | being sent | connections of clients and brokers |
///               1/4 of the rest            1/4          1/2
/// ```
///
/// The reserve is for the JVM, the loops, the metadata, connections to other nodes, the console, and files that are
/// open for a moment.
///
/// @param limit of the process
public record OpenFiles(int limit) {
    private static final int RESERVE_MIN = 160;
    private static final int SHARED_MIN = 16;

    /// The most log files that stay open between uses, in all log directories together.
    public int keptMax() {
        return shared() / 4;
    }

    /// The most files that may be held open by responses that are still being sent from them.
    public int sentMax() {
        return shared() / 4;
    }

    public int connectionsMax() {
        return shared() / 2;
    }

    /// The most connections to the controller listeners of a combined node. They come out of the reserve.
    public int controllerConnectionsMax() {
        return reserve() / 2;
    }

    private int reserve() {
        return RESERVE_MIN + limit / 16;
    }

    private int shared() {
        return Math.max(SHARED_MIN, limit - reserve());
    }
}
