package moldau.base.sim;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import moldau.base.sim.Universe.Happening;

/// Makes tasks take simulated time in a [Universe], where they are otherwise instantaneous. A task lasts as long as the
/// CPU time that it really used. Its event loop is busy meanwhile, and the events that it causes start when it ends.
/// This models one core per loop and job. Such a run is not deterministic.
public final class Costs {
    private final LongSupplier cpuNanos;
    private final Map<SimHost, Long> spentNanos = new IdentityHashMap<>();
    /// The queued events of each event loop that is busy with a task.
    private final Map<SimLoop, ArrayDeque<Happening>> busy = new IdentityHashMap<>();
    private final List<Happening> caused = new ArrayList<>();
    private boolean isTiming;
    private long beganNanos;

    /// @param cpuNanos of the thread that runs the universe
    public Costs(LongSupplier cpuNanos) {
        this.cpuNanos = cpuNanos;
    }

    /// The CPU time used by all loops and jobs of a host, across restarts.
    public long spentNanos(SimHost host) {
        return spentNanos.getOrDefault(host, 0L);
    }

    /// Queues the event if its loop is busy, until [#next] returns it.
    ///
    /// @return whether the event was queued
    boolean waits(Happening happening, SimLoop loop) {
        ArrayDeque<Happening> waiting = busy.get(loop);
        if (waiting != null) waiting.add(happening);
        return waiting != null;
    }

    /// Called when the loop has finished a task.
    ///
    /// @return its oldest queued event; null if there is none, and the loop is now idle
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

    /// Holds the event back until the task that is being timed has ended, because that task caused it.
    ///
    /// @return false if no task is being timed
    boolean holds(Happening happening) {
        if (isTiming) caused.add(happening);
        return isTiming;
    }

    /// Stops timing the current task, and returns its CPU time in nanoseconds.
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
