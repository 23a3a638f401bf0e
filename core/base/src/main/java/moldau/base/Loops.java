package moldau.base;

/// The loops of one node: `count()` equal ones for connections, partitions and coordinators, and
/// one for the controller.
public interface Loops {
    /// The largest number of data loops. A set of them fits into a `long`.
    int COUNT_MAX = Long.SIZE;

    int count();

    /// @param index `0 <= index < count()`
    Loop data(int index);

    Loop controller();

    /// The loop the calling code runs on; throws [IllegalStateException] off the loops.
    Loop current();
}
