package moldau.trials.mirroring;

import java.util.function.Supplier;

/// Ends a run in which an invariant does not hold.
final class BrokenPromise extends RuntimeException {
    private static final long serialVersionUID = 1;

    final String invariant;

    BrokenPromise(String invariant, String what) {
        super(what);
        this.invariant = invariant;
    }

    static void unless(boolean holds, String invariant, Supplier<String> what) {
        if (!holds) throw new BrokenPromise(invariant, what.get());
    }
}
