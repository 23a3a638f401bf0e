package moldau.base.sim;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import moldau.base.sim.Universe.Happening;

/// Lets work take time in a [Universe], where else it takes none: a turn lasts as long as the real classes have just
/// needed for it. Its loop does nothing else meanwhile, and what it brings about begins when it ends. So each loop and
/// each job has a core of its own. Such a run cannot be repeated exactly.
public final class Costs {
    private final LongSupplier cpuNanos;
    private final Map<SimHost, Long> spentNanos = new IdentityHashMap<>();
    /// What waits for each loop that is in a turn.
    private final Map<SimLoop, ArrayDeque<Happening>> busy = new IdentityHashMap<>();
    private final List<Happening> caused = new ArrayList<>();
    private boolean isTiming;
    private long beganNanos;

    /// @param cpuNanos of the thread that runs the universe
    public Costs(LongSupplier cpuNanos) {
        this.cpuNanos = cpuNanos;
    }

    /// By all loops and jobs of a host, in all its lives.
    public long spentNanos(SimHost host) {
        return spentNanos.getOrDefault(host, 0L);
    }

    /// @return whether it has to wait, and is kept until [#next] gives it back
    boolean waits(Happening happening, SimLoop loop) {
        ArrayDeque<Happening> waiting = busy.get(loop);
        if (waiting != null) waiting.add(happening);
        return waiting != null;
    }

    /// A turn of the loop has ended.
    ///
    /// @return what has waited longest for it; null if nothing has, and the loop is free
    Happening next(SimLoop loop) {
        ArrayDeque<Happening> waiting = busy.get(loop);
        while (!waiting.isEmpty()) {
            Happening first = waiting.remove();
            if (!first.isCancelled()) return first;
        }
        busy.remove(loop);
        return null;
    }

    /// @param loop null for a job
    void begin(SimLoop loop) {
        if (loop != null) busy.computeIfAbsent(loop, _ -> new ArrayDeque<>());
        isTiming = true;
        beganNanos = cpuNanos.getAsLong();
    }

    /// @return whether a turn brings it about, so that it is kept until that has ended
    boolean holds(Happening happening) {
        if (isTiming) caused.add(happening);
        return isTiming;
    }

    /// @return how long it has taken
    long end(SimHost host) {
        long tookNanos = cpuNanos.getAsLong() - beganNanos;
        isTiming = false;
        spentNanos.merge(host, tookNanos, Long::sum);
        return tookNanos;
    }

    List<Happening> takeCaused() {
        List<Happening> all = List.copyOf(caused);
        caused.clear();
        return all;
    }
}
