package moldau.base;

/// The loops of one node: `count()` equal ones for connections, partitions and coordinators, and
/// one for the controller.
public interface Loops {
    /// The largest number of data loops. A set of them fits into a `long`.
    int COUNT_MAX = Long.SIZE;

    /// So many loops fill a fast network, and a node with no more than these passes no fetched record between loops.
    int CONNECTED_MAX = 8;

    int count();

    /// How many data loops fetch from one other node over connections of their own. Further ones share those.
    default int connectedMax() {
        return CONNECTED_MAX;
    }

    /// @param index `0 <= index < count()`
    Loop data(int index);

    Loop controller();

    /// The loop the calling code runs on; throws [IllegalStateException] off the loops.
    Loop current();
}
