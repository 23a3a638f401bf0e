package moldau.trials.simulation;

import moldau.base.sim.SimHost;

/// In every fourth seed, all event loops of a node share their connections, as groups of loops do on a large machine.
public final class SharedConnections {
    private static final int LOOPS_MIN = 3;

    private SharedConnections() {}

    /// @return how many loops the host has in this seed, in place of `loops`
    public static int arrange(long seed, SimHost host, int loops) {
        if (Math.floorMod(seed, 4) != 3) return loops;
        host.limitConnectedLoops(1);
        return Math.max(loops, LOOPS_MIN);
    }
}
