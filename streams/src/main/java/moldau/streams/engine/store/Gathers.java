package moldau.streams.engine.store;

/// A store that takes many changes at once for less than one after the other.
interface Gathers {
    /// Keeps changes back from now on; what reads the store does not see them.
    void gather();

    /// Makes the changes, and keeps none back any more.
    void apply();
}
