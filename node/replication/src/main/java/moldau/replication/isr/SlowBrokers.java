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
///              late for 2.5 s, and few others are
///   trusted ───────────────────────────────────────► suspected: kept out of the ISR
///      ▲                                                 │
///      └────── healthy for 5 s, and twice as long ───────┘
///              after each relapse
/// ```
public final class SlowBrokers {
    /// A smaller response arrives in time even over a full link.
    public static final int LARGE_RESPONSE_BYTES = 16 << 10;

    /// What one connection is assumed to get of a full link, at least.
    private static final int FULL_LINK_BYTES_PER_MS = 50;
    private static final long PROBATION_MS_MIN = 5_000;
    private static final long PROBATION_MS_MAX = 64 * PROBATION_MS_MIN;
    /// A broker that has been trusted for so long begins with the shortest probation again.
    private static final long RELAPSE_MS = 1_800_000;
    /// One pause of the leader, however long, does not make it slow.
    private static final long PAUSE_MS_MAX = 800;
    /// Over a slow network, writes arrive in bursts that are several round trips apart. A complaint that ended between
    /// two of them would be gone before a second heartbeat, which is slow too, could confirm it.
    private static final long BETWEEN_BURSTS_MS = 5_000;

    private final Limits limits;
    private final Map<Integer, Slowness> brokers = new TreeMap<>();
    private final Map<Integer, Probation> probations = new TreeMap<>();
    private final Map<Integer, Long> receivingUntilMs = new ConcurrentHashMap<>();
    /// The followers that [Cluster#mayLeaveEarly].
    private final Set<Integer> judged = new TreeSet<>();
    /// There is no peer to compare the leader's serving with, so it has to be seen quick before it can be slow.
    private final Slowness serving = new Slowness(Slowness.LATE_MS_MIN);
    private final Slowness load = new Slowness(0);
    private volatile List<Integer> suspects = List.of();

    /// @param self this broker
    /// @param holdMs how long a leader may hold back records that a follower has asked for
    /// @param lagMsMax `replica.lag.time.max.ms`
    public record Limits(int self, long holdMs, long lagMsMax) {}

    /// What the metadata says of the other brokers.
    public interface Cluster {
        /// Whether it serves. A fenced broker is in no ISR anyway.
        boolean isActive(int broker);

        /// Whether it may leave an ISR before `replica.lag.time.max.ms`.
        boolean mayLeaveEarly(int broker);

        /// Whether these are so few that they are ill, and the cluster is not overloaded.
        boolean areFew(Set<Integer> brokers);
    }

    /// What operators are told.
    public sealed interface Change {
        /// @param waitedMs the longest wait of a write for it
        /// @param peerMs what another follower took for such a write
        record Suspected(int broker, long waitedMs, long peerMs, long probationMs) implements Change {}

        /// @param outMs how long it was suspected
        record Trusted(int broker, long outMs) implements Change {}
    }

    /// Why this broker should lead nothing.
    ///
    /// @param isDisk its own disk is late; otherwise it serves its followers late, or they do not reach it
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

    synchronized long patienceForAllFollowersMs() {
        return serving.patienceMs() + limits.holdMs();
    }

    private Slowness slowness(int broker) {
        return brokers.computeIfAbsent(broker, _ -> new Slowness(0));
    }

    /// Takes in what one event loop has seen.
    public synchronized List<Change> weigh(CopySurvey survey, Cluster cluster) {
        long nowMs = survey.nowMs();
        survey.brokers().forEach((broker, tally) -> slowness(broker).add(tally, nowMs));
        serving.add(survey.concluded(), nowMs);
        load.add(survey.ofLoad(), nowMs);
        var changes = new ArrayList<Change>(0);
        for (int each : suspects) {
            if (nowMs - slowness(each).ailingMs() >= probations.get(each).lastsMs) changes.add(trust(each, nowMs));
        }
        for (int each : survey.brokers().keySet()) {
            if (each == limits.self() || !cluster.mayLeaveEarly(each)) {
                judged.remove(each);
                continue;
            }
            judged.add(each);
            boolean isNew = slowness(each).isSlow(nowMs) && !suspects.contains(each);
            if (isNew && cluster.areFew(ailing(cluster, nowMs))) changes.add(suspect(each, nowMs));
        }
        return changes;
    }

    /// Those that are about to be suspected count too, or an overload would always cost its first victim.
    private Set<Integer> ailing(Cluster cluster, long nowMs) {
        var ailing = new TreeSet<>(suspects);
        brokers.forEach((broker, slowness) -> {
            if (slowness.isAiling(nowMs)) ailing.add(broker);
        });
        if (serving.isAiling(nowMs)) ailing.add(limits.self());
        ailing.removeIf(each -> !cluster.isActive(each));
        return ailing;
    }

    private Change suspect(int broker, long nowMs) {
        var next = new Probation();
        next.beganMs = nowMs;
        Probation before = probations.put(broker, next);
        if (before != null && nowMs - before.endedMs < RELAPSE_MS) {
            next.lastsMs = Math.min(PROBATION_MS_MAX, 2 * before.lastsMs);
        }
        listSuspects();
        CopySurvey.Holdup holdup = slowness(broker).holdup();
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

    /// An event loop of this broker has stood still while writes waited. What it held against others may have been
    /// its own fault, and a loop that stands still again and again makes it a slow leader.
    public synchronized void paused(long pauseMs, long nowMs) {
        brokers.forEach((broker, slowness) -> {
            if (broker != limits.self() && !suspects.contains(broker)) slowness.forgive();
        });
        var tally = new CopySurvey.Tally(serving.patienceMs());
        if (pauseMs > tally.patienceMs()) {
            tally.late(Math.min(pauseMs, PAUSE_MS_MAX));
            tally.heldUp(new CopySurvey.Holdup(pauseMs, pauseMs));
        } else {
            tally.inTime(pauseMs);
        }
        serving.add(tally, nowMs);
        if (pauseMs > Slowness.LATE_MS_MIN) {
            var strain = new CopySurvey.Tally(Slowness.LATE_MS_MIN);
            strain.late(Math.min(pauseMs, PAUSE_MS_MAX));
            load.add(strain, nowMs);
        }
    }

    /// The followers that are kept out, in order of their ids.
    public List<Integer> suspects() {
        return suspects;
    }

    /// A suspect that is late for a few partitions only, as with one bad disk of many, stays in the others. A
    /// follower that is late outside the ISR is no suspect, but is not let in either.
    ///
    /// @param lateMs when it was last late for the partition in question
    synchronized boolean keepsOut(int broker, long lateMs, long nowMs) {
        Slowness slowness = slowness(broker);
        long healthyMs = nowMs - Math.max(lateMs, slowness.widelyAilingMs());
        if (suspects.contains(broker)) return healthyMs < probations.get(broker).lastsMs;
        return judged.contains(broker) && slowness.isAiling(nowMs) && healthyMs <= Slowness.DEBT_MS_MAX;
    }

    /// Whether this broker's writes have been late for a while at all followers, for whatever reason. The complaint of
    /// another leader then shows an overload, and not that this one would do better.
    public synchronized boolean isStrained(long nowMs) {
        return load.isAiling(nowMs);
    }

    /// @return null if this broker is not slow as a leader
    public synchronized Complaint complaint(long nowMs) {
        Slowness disk = slowness(limits.self());
        if (disk.isSlow(nowMs)) return new Complaint(true, disk.holdup().waitedMs());
        long waitedMs = serving.holdup().waitedMs();
        // One wait that fills the debt by itself is a standstill, perhaps of the followers, and no series of bursts.
        boolean isSlow = waitedMs < Slowness.DEBT_MS_MAX
                ? serving.wasSlowWithin(BETWEEN_BURSTS_MS, nowMs) : serving.isSlow(nowMs);
        return isSlow ? new Complaint(false, waitedMs) : null;
    }
}
