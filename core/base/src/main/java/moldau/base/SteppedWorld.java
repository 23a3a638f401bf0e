package moldau.base;

import java.util.function.BooleanSupplier;

/// A world without threads, in which time passes only while somebody waits for it. A blocking call of a client runs
/// such a world instead of blocking, which lets whole commands run in a simulation.
public interface SteppedWorld extends World {
    /// Runs all loops until `isDone`, or until `ms` have passed. Called outside of any loop, and by one thread only.
    void runUntil(BooleanSupplier isDone, long ms);
}
