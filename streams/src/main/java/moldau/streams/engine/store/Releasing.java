package moldau.streams.engine.store;

/// A store that may hold changes back.
public interface Releasing {
    /// Lets held back changes go on.
    ///
    /// @return false if there were none
    boolean release();

    /// Drops held back changes, and gives back the thread's memory that they took.
    default void forget() {}
}
