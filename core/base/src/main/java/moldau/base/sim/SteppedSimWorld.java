package moldau.base.sim;

import java.util.function.BooleanSupplier;
import moldau.base.SteppedWorld;

/// The world of a process whose blocking calls run the whole universe. Only code outside of any event may make them.
final class SteppedSimWorld extends SimWorld implements SteppedWorld {
    SteppedSimWorld(SimHost host, int life) {
        super(host, life, 1);
    }

    @Override
    public void runUntil(BooleanSupplier isDone, long ms) {
        assert universe().current() == null : "a loop must not block";
        long endNanos = universe().nowNanos() + ms * 1_000_000;
        if (!universe().runUntil(isDone, ms * 1_000_000)) universe().run(endNanos - universe().nowNanos());
    }
}
