package moldau.broker.failover;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import moldau.base.Clock;
import moldau.base.Loop;
import moldau.replication.AdaptiveTimeout;
import moldau.state.cluster.Symptom;
import moldau.wire.message.BrokerHeartbeatRequest.Observation;

/// Checks that this broker's own event loops and log directories make progress. It runs on the controller's loop,
/// whose steady pulse shows that the machine as a whole is not paused.
///
/// An event loop that is late because it has much to do has not failed: its load would only follow the partitions to
/// another broker.
public final class OwnWatch {
    /// A local stall must last this many times as long as a peer's silence, because no other node can confirm it.
    private static final int TIMEOUT_FACTOR = 2;
    /// Looking for a hanging flush visits every partition, so it is done at every other pulse.
    private static final int FLUSH_CHECK_MS = 400;
    /// A probe that is younger says nothing about its loop yet, so what the previous one found still holds.
    private static final int ANSWER_MS = 100;
    /// For this long after an event loop was busy, slow writes are attributed to load, because reports of them lag
    /// behind.
    private static final int BUSY_MS = 6_000;
    /// Even on a crowded machine, a loop that is working gets so much processor time between two pulses.
    private static final long WORKING_NANOS_MIN = 2_000_000;
    /// A loop that works for so long without a look at its mailbox is taken to be spinning.
    private static final int ENDLESS_MS = 60_000;
    /// A stall is still reported for so long after its end. Disks that stall together do not recover in the same
    /// moment, and the controller must not take the last of them for the only one.
    private static final int AFTERMATH_MS = 2_000;
    /// It can be subtracted without overflow.
    private static final long NEVER = Long.MIN_VALUE / 2;

    private final Clock clock;
    private final List<Probe> probes = new ArrayList<>();
    private final AdaptiveTimeout delays = new AdaptiveTimeout();
    private Supplier<String> limping = () -> null;
    private BooleanSupplier isStrained = () -> false;
    private long firstPulseMs = Long.MAX_VALUE;
    /// Nothing before this counts, because the whole node was paused.
    private long awakeSinceMs = Long.MIN_VALUE;
    private long limpsSinceMs = Long.MAX_VALUE;
    /// When an event loop was last found working, but a whole probe interval behind.
    private long behindMs = NEVER;
    /// When a stall was last found that was long enough to be reported as [Symptom#STALLED], and its length by then.
    private long stalledMs = NEVER;
    private long stalledForMs;

    /// Something that writes are waiting for.
    ///
    /// @param what a clause that can be followed by a duration
    public record Stall(String what, long sinceMs) {}

    private final class Probe {
        final Loop loop;
        final Supplier<Stall> flushes;
        /// When the probe was posted, or the loop was last found working its way towards it.
        long movedMs;
        long postedMs;
        long cpuNanos;
        long flushesCheckedMs = Long.MIN_VALUE;
        Stall lastStall;
        volatile boolean isPosted;
        volatile Stall flush;

        Probe(Loop loop, Supplier<Stall> flushes) {
            this.loop = loop;
            this.flushes = flushes;
        }

        void pulse(long nowMs) {
            Stall stall = stall(nowMs);
            boolean hasEnded = lastStall != null && (stall == null || stall.sinceMs != lastStall.sinceMs);
            if (hasEnded && isWarm(lastStall)) delays.saw((nowMs - lastStall.sinceMs) / TIMEOUT_FACTOR, nowMs);
            lastStall = stall;
            long beforeNanos = cpuNanos;
            cpuNanos = loop.cpuNanos();
            if (!isPosted) {
                post(nowMs);
            } else if (cpuNanos - beforeNanos >= WORKING_NANOS_MIN && nowMs - postedMs < ENDLESS_MS) {
                movedMs = nowMs;
                behindMs = nowMs;
            }
        }

        private void post(long nowMs) {
            postedMs = nowMs;
            movedMs = nowMs;
            isPosted = true;
            loop.insist(this::check);
        }

        /// On the loop that is watched.
        private void check() {
            long nowMs = clock.nowMs();
            if (flush != null || flushesCheckedMs <= nowMs - FLUSH_CHECK_MS) {
                flushesCheckedMs = nowMs;
                flush = flushes.get();
            }
            isPosted = false;
        }

        Stall stall(long nowMs) {
            boolean isOverdue = isPosted && nowMs - postedMs >= ANSWER_MS;
            return isOverdue ? new Stall("event loop " + loop.index() + " has not run", movedMs) : flush;
        }
    }

    public OwnWatch(Clock clock) {
        this.clock = clock;
    }

    /// Adds an event loop, before the start.
    ///
    /// @param flushes is asked on that loop for the directory that has not completed a flush for longest, or null
    public void watch(Loop loop, Supplier<Stall> flushes) {
        probes.add(new Probe(loop, flushes));
    }

    /// Sets the check for a slow leader. Call this before the start.
    ///
    /// @param evidence returns, on any thread, why this broker should give up its leaderships, or null
    public void limpsWhen(Supplier<String> evidence) {
        limping = evidence;
    }

    /// Sets the check for slow writes. Call this before the start.
    ///
    /// @param isStrained returns, on any thread, whether writes to this broker's leaders are slow
    public void isStrainedWhen(BooleanSupplier isStrained) {
        this.isStrained = isStrained;
    }

    void pulse(long nowMs) {
        firstPulseMs = Math.min(firstPulseMs, nowMs);
        for (Probe each : probes) each.pulse(nowMs);
    }

    void forget(long nowMs) {
        awakeSinceMs = nowMs;
        stalledMs = NEVER;
    }

    private boolean isWarm(Stall stall) {
        return stall.sinceMs - firstPulseMs >= AdaptiveTimeout.WARM_UP_MS;
    }

    /// Whether a busy event loop keeps peers waiting, who would otherwise take this broker for silent.
    private boolean isBehind(long nowMs, long patienceMs) {
        return nowMs - behindMs < patienceMs;
    }

    /// Returns null if nothing is amiss.
    Observation observation(int id, long epoch, long nowMs) {
        Stall longest = null;
        for (Probe each : probes) {
            Stall stall = each.stall(nowMs);
            if (stall != null && (longest == null || stall.sinceMs < longest.sinceMs)) longest = stall;
        }
        long forMs = longest == null ? 0 : nowMs - Math.max(longest.sinceMs, awakeSinceMs);
        long patienceMs = delays.patienceMs(nowMs);
        boolean isWarm = longest != null && isWarm(longest);
        if (forMs >= TIMEOUT_FACTOR * (isWarm ? patienceMs : AdaptiveTimeout.TIMEOUT_MS_MAX)) {
            stalledMs = nowMs;
            stalledForMs = forMs;
            return new Observation(id, epoch, Symptom.STALLED.code(), forMs, longest.what + " for " + forMs + " ms");
        }
        if (nowMs - stalledMs < AFTERMATH_MS) return new Observation(id, epoch, Symptom.LATE.code(), stalledForMs, "");
        boolean isBusy = nowMs - behindMs < BUSY_MS;
        String limps = isBusy ? null : limping.get();
        limpsSinceMs = limps == null ? Long.MAX_VALUE : Math.min(limpsSinceMs, nowMs);
        if (limps != null) return new Observation(id, epoch, Symptom.SLOW_LEADER.code(), nowMs - limpsSinceMs, limps);
        boolean isLate = forMs >= patienceMs / 2 || isBehind(nowMs, patienceMs) || isStrained.getAsBoolean();
        return isLate ? new Observation(id, epoch, Symptom.LATE.code(), forMs, "") : null;
    }
}
