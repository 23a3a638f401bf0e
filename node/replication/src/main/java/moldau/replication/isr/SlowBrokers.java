package moldau.replication.isr;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/// Decides which followers a leader suspects of being slow, and whether the leader is slow itself. There is one for
/// each broker, and all its event loops use it.
///
/// It judges brokers, not partitions: among thousands of partitions, each would otherwise have to hold up a write.
///
/// ```text
///              late for 2 s, and few others are
///   trusted ───────────────────────────────────────► suspected: kept out of the ISR
///      ▲                                                 │
///      └────── healthy for 5 s, and twice as long ───────┘
///              after each relapse
/// ```
public final class SlowBrokers {
    /// A smaller response arrives in time even over a full link.
    public static final int LARGE_RESPONSE_BYTES = 16 << 10;

    /// The least throughput that one connection is assumed to get on a saturated network link.
    private static final int FULL_LINK_BYTES_PER_MS = 50;
    private static final long PROBATION_MS_MIN = 5_000;
    private static final long PROBATION_MS_MAX = 64 * PROBATION_MS_MIN;
    /// A broker that has been trusted for so long begins with the shortest probation again.
    private static final long RELAPSE_MS = 1_800_000;
    /// The most that one pause of the leader counts, so that a single long pause does not mark it as slow.
    private static final long PAUSE_MS_MAX = 800;
    /// How long a leader keeps reporting itself as slow after a late write. On a slow network, writes arrive in bursts
    /// several round trips apart, and the report must last until a second heartbeat, which is slow too, confirms it.
    private static final long BETWEEN_BURSTS_MS = 5_000;

    private final Limits limits;
    private final Map<Integer, Slowness> brokers = new TreeMap<>();
    private final Map<Integer, Probation> probations = new TreeMap<>();
    private final Map<Integer, Long> receivingUntilMs = new ConcurrentHashMap<>();
    /// The followers that [Cluster#mayLeaveEarly].
    private final Set<Integer> removableFollowers = new TreeSet<>();
    /// How slowly this leader serves its followers. There is no peer to compare with, so the baseline starts high and
    /// falls only with fast writes.
    private final Slowness serving = new Slowness(Slowness.DEBT_MS_MAX, Slowness.LATE_MS_MIN);
    private final Slowness load = new Slowness(Slowness.DEBT_MS_MAX, 0);
    private volatile List<Integer> suspects = List.of();

    /// @param self this broker
    /// @param holdMs how long a leader may hold back records that a follower has asked for
    /// @param lagMsMax `replica.lag.time.max.ms`
    public record Limits(int self, long holdMs, long lagMsMax) {}

    /// What the metadata says of the other brokers.
    public interface Cluster {
        /// Whether the broker is active. A fenced broker is in no ISR anyway.
        boolean isActive(int broker);

        /// Whether it may leave an ISR before `replica.lag.time.max.ms`.
        boolean mayLeaveEarly(int broker);

        /// Whether these slow brokers are so few that the fault is theirs, and not an overload of the cluster.
        boolean areFew(Set<Integer> brokers);

        /// Whether the controller answers this broker's heartbeats in time.
        boolean hearsController();
    }

    /// A follower's change between trusted and suspected, which is reported to operators.
    public sealed interface Change {
        /// @param waitedMs the longest wait of a write for it
        /// @param peerMs what another follower took for such a write
        record Suspected(int broker, long waitedMs, long peerMs, long probationMs) implements Change {}

        /// @param outMs how long it was suspected
        record Trusted(int broker, long outMs) implements Change {}
    }

    /// This broker's report that it is too slow to lead partitions.
    ///
    /// @param isDisk whether its own disk is slow; otherwise it serves its followers late, or they cannot reach it
    /// @param waitedMs the longest wait of a write
    public record Complaint(boolean isDisk, long waitedMs) {}

    private static final class Probation {
        long lastsMs = PROBATION_MS_MIN;
        boolean isOn = true;
        long beganMs;
        long endedMs;
    }

    public SlowBrokers(Limits limits) {
        this.limits = limits;
    }

    public Limits limits() {
        return limits;
    }

    /// A large response is leaving for a follower. The leader cannot see it arrive, because buffers and proxies take it
    /// at once. Meanwhile it holds up all partitions that share the link.
    public void sends(int follower, long bytes, long nowMs) {
        receivingUntilMs.merge(follower, nowMs + Math.min(bytes / FULL_LINK_BYTES_PER_MS, limits.lagMsMax), Math::max);
    }

    /// Until when a large response may explain the silence of a follower.
    public long receivesUntilMs(int follower) {
        return receivingUntilMs.getOrDefault(follower, CopyTime.NEVER);
    }

    synchronized long patienceMs(int broker) {
        return slowness(broker).patienceMs() + limits.holdMs();
    }

    synchronized long timeoutForAllFollowersMs() {
        return serving.patienceMs() + limits.holdMs();
    }

    private Slowness slowness(int broker) {
        return brokers.computeIfAbsent(broker,
                id -> new Slowness(id == limits.self() ? Slowness.DEBT_MS_MAX : Slowness.FOLLOWER_DEBT_MS_MAX, 0));
    }

    /// Evaluates one event loop's survey, and returns the followers that became suspected or trusted.
    public synchronized List<Change> weigh(ReplicationDelays survey, Cluster cluster) {
        long nowMs = survey.nowMs();
        survey.brokers().forEach((broker, tally) -> slowness(broker).add(tally, nowMs));
        serving.add(survey.concluded(), nowMs);
        load.add(survey.ofLoad(), nowMs);
        var changes = new ArrayList<Change>(0);
        for (int each : suspects) {
            if (nowMs - slowness(each).degradedMs() >= probations.get(each).lastsMs) changes.add(trust(each, nowMs));
        }
        for (int each : survey.brokers().keySet()) {
            if (each == limits.self() || !cluster.mayLeaveEarly(each)) {
                removableFollowers.remove(each);
                continue;
            }
            removableFollowers.add(each);
            boolean isNew = isSlowFollower(slowness(each), cluster, nowMs) && !suspects.contains(each);
            if (isNew && cluster.areFew(degraded(cluster, nowMs))) changes.add(suspect(each, nowMs));
        }
        return changes;
    }

    /// A leader that does not hear the controller may be the one that is cut off, and an ISR without the follower could
    /// not spare it. It waits as long as it would for itself, which lets the controller replace it first.
    private static boolean isSlowFollower(Slowness follower, Cluster cluster, long nowMs) {
        return follower.isSlow(nowMs) && (cluster.hearsController() || follower.hasFullDebt());
    }

    /// Returns the active brokers that are slow or nearly so. Without the latter, a cluster-wide overload would always
    /// evict the first broker to cross the limit.
    private Set<Integer> degraded(Cluster cluster, long nowMs) {
        var degraded = new TreeSet<>(suspects);
        brokers.forEach((broker, slowness) -> {
            if (slowness.isDegraded(nowMs)) degraded.add(broker);
        });
        if (serving.isDegraded(nowMs)) degraded.add(limits.self());
        degraded.removeIf(each -> !cluster.isActive(each));
        return degraded;
    }

    private Change suspect(int broker, long nowMs) {
        var next = new Probation();
        next.beganMs = nowMs;
        Probation before = probations.put(broker, next);
        if (before != null && nowMs - before.endedMs < RELAPSE_MS) {
            next.lastsMs = Math.min(PROBATION_MS_MAX, 2 * before.lastsMs);
        }
        listSuspects();
        ReplicationDelays.Holdup holdup = slowness(broker).holdup();
        return new Change.Suspected(broker, holdup.waitedMs(), holdup.peerMs(), next.lastsMs);
    }

    private Change trust(int broker, long nowMs) {
        Probation probation = probations.get(broker);
        probation.isOn = false;
        probation.endedMs = nowMs;
        slowness(broker).forgive();
        listSuspects();
        return new Change.Trusted(broker, nowMs - probation.beganMs);
    }

    private void listSuspects() {
        suspects = probations.keySet().stream().filter(each -> probations.get(each).isOn).toList();
    }

    /// Records that an event loop of this broker paused while writes waited. The delays of followers that are not yet
    /// suspected are forgiven, since the pause may have caused them. Repeated pauses mark this broker as a slow leader.
    public synchronized void paused(long pauseMs, long nowMs) {
        brokers.forEach((broker, slowness) -> {
            if (broker != limits.self() && !suspects.contains(broker)) slowness.forgive();
        });
        var tally = new ReplicationDelays.Tally(serving.patienceMs());
        if (pauseMs > tally.patienceMs()) {
            tally.late(Math.min(pauseMs, PAUSE_MS_MAX));
            tally.heldUp(new ReplicationDelays.Holdup(pauseMs, pauseMs));
        } else {
            tally.inTime(pauseMs);
        }
        serving.add(tally, nowMs);
        if (pauseMs > Slowness.LATE_MS_MIN) {
            var strain = new ReplicationDelays.Tally(Slowness.LATE_MS_MIN);
            strain.late(Math.min(pauseMs, PAUSE_MS_MAX));
            load.add(strain, nowMs);
        }
    }

    /// The followers that are kept out of the ISR for being slow, sorted by id.
    public List<Integer> suspects() {
        return suspects;
    }

    /// Whether a follower must stay out of one partition's ISR. A suspect that is late for only a few partitions, as
    /// with one bad disk of many, stays in the other ISRs. A follower that is late while outside the ISR is no suspect,
    /// but may not join either.
    ///
    /// @param lateMs when it was last late for this partition
    synchronized boolean keepsOut(int broker, long lateMs, long nowMs) {
        Slowness slowness = slowness(broker);
        long healthyMs = nowMs - Math.max(lateMs, slowness.widelyDegradedMs());
        if (suspects.contains(broker)) return healthyMs < probations.get(broker).lastsMs;
        return removableFollowers.contains(broker) && slowness.isDegraded(nowMs) && healthyMs <= Slowness.DEBT_MS_MAX;
    }

    /// Whether this broker's writes have been late for a while at all followers, for whatever reason, or it is half
    /// way to a [#complaint] of its own. The complaint of another leader then shows an overload, and not that this one
    /// would do better.
    public synchronized boolean isStrained(long nowMs) {
        return load.isDegraded(nowMs) || serving.isDegraded(nowMs) || slowness(limits.self()).isDegraded(nowMs);
    }

    /// @return null if this broker is not slow as a leader
    public synchronized Complaint complaint(long nowMs) {
        Slowness disk = slowness(limits.self());
        if (disk.isSlow(nowMs)) return new Complaint(true, disk.holdup().waitedMs());
        long waitedMs = serving.holdup().waitedMs();
        // A single wait that reaches the limit by itself is a stall, perhaps of the followers, so the longer window for
        // bursts does not apply.
        boolean isSlow = waitedMs < Slowness.DEBT_MS_MAX
                ? serving.wasSlowWithin(BETWEEN_BURSTS_MS, nowMs) : serving.isSlow(nowMs);
        return isSlow ? new Complaint(false, waitedMs) : null;
    }
}
