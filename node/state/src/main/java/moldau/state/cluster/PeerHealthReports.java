package moldau.state.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import moldau.base.Saturating;
import moldau.wire.message.BrokerHeartbeatRequest;
import moldau.wire.message.BrokerHeartbeatRequest.Observation;

/// The health observations that brokers sent about each other and themselves in their latest heartbeats, and the
/// failures that these prove.
///
/// An observation is confirmed when two consecutive heartbeats carry it. The second was sent after the controller
/// responded to the first, so a stale report that sat in a socket during a controller pause never counts.
final class PeerHealthReports {
    /// A new controller expects every broker's first heartbeat within Kafka's default heartbeat interval plus a second.
    private static final int FIRST_HEARTBEAT_MS = 3_000;
    private static final int OBSERVATIONS_MAX = 256;
    private static final int WITNESSES = 2;

    private final Map<Integer, Report> latest = new TreeMap<>();
    private final RecentStalls stalls = new RecentStalls();
    private final IntPredicate isSuspect;
    private long begunMs;

    private record Report(
            long epoch, long heardMs, long dueMs, List<Observation> all, List<Observation> confirmed) {}

    /// The reason why a broker is considered to have failed.
    ///
    /// @param forMs how long the symptom has lasted
    record Evidence(Symptom symptom, String text, long forMs) {}

    /// @param isSuspect tests for suspected brokers, whose reports about others are ignored
    PeerHealthReports(IntPredicate isSuspect) {
        this.isSuspect = isSuspect;
    }

    void begin(long nowMs) {
        begunMs = nowMs;
    }

    long begunMs() {
        return begunMs;
    }

    /// @return whether the heartbeat has an observation that the next one must confirm
    boolean hear(BrokerImage broker, BrokerHeartbeatRequest request, long nowMs) {
        List<Observation> before = current(broker, nowMs) instanceof Report it ? it.all : List.of();
        List<Observation> all = request.observations().stream().limit(OBSERVATIONS_MAX).toList();
        List<Observation> grave = all.stream().filter(each -> Symptom.of(each.symptom()) != Symptom.LATE).toList();
        List<Observation> confirmed =
                grave.stream().filter(each -> before.stream().anyMatch(old -> isSame(old, each))).toList();
        long dueMs = Saturating.plus(nowMs, Math.max(0, request.nextWithinMs()));
        latest.put(broker.id(), new Report(broker.epoch(), nowMs, dueMs, all, confirmed));
        // A broker reports itself as late after a stall, with its length. Stalls that go on count toward the limit.
        if (about(broker, all) instanceof Observation own && Symptom.of(own.symptom()) == Symptom.LATE) {
            stalls.hear(broker.id(), own.forMs(), nowMs);
        }
        return confirmed.size() < grave.size();
    }

    /// Whether the broker has reported trouble of its own that is no worse than the [RecentStalls] of others. A new
    /// controller first hears them all, because a stall of all disks may be why it was elected.
    boolean mayBeUsual(BrokerImage broker, Evidence evidence, ClusterImage image, long nowMs) {
        if (evidence.symptom != Symptom.STALLED && evidence.symptom != Symptom.SLOW_LEADER) return false;
        return stalls.isUsual(broker.id(), evidence.forMs, nowMs) || witnesses(broker, image).stream()
                .anyMatch(each -> each.hasFastFailover() && current(each, nowMs) == null && !isOverdue(each, nowMs));
    }

    /// The confirmed observations of the broker's latest heartbeat.
    List<Observation> confirmedBy(BrokerImage broker) {
        return latest.get(broker.id()).confirmed;
    }

    private static boolean isSame(Observation one, Observation other) {
        return one.brokerId() == other.brokerId() && one.brokerEpoch() == other.brokerEpoch()
                && one.symptom() == other.symptom();
    }

    /// Returns the broker's latest report; null if there is none from its current epoch, or its next heartbeat is
    /// overdue.
    private Report current(BrokerImage broker, long nowMs) {
        Report it = latest.get(broker.id());
        return it != null && it.epoch == broker.epoch() && nowMs <= it.dueMs ? it : null;
    }

    boolean isOverdue(BrokerImage broker, long nowMs) {
        Report it = latest.get(broker.id());
        return nowMs > (it != null && it.epoch == broker.epoch() ? it.dueMs : begunMs + FIRST_HEARTBEAT_MS);
    }

    /// Returns evidence that the broker has failed, or null. That takes its own report or two witnesses. The controller
    /// counts as one witness if it misses the broker's heartbeats while it receives those of two others.
    Evidence against(BrokerImage broker, ClusterImage image, long nowMs) {
        if (current(broker, nowMs) instanceof Report own && about(broker, own.confirmed) instanceof Observation it) {
            return new Evidence(Symptom.of(it.symptom()), "it reported that " + it.detail(), it.forMs());
        }
        var accusers = new ArrayList<Integer>();
        int heard = 0;
        boolean isDead = true;
        long forMs = 0;
        for (BrokerImage witness : witnesses(broker, image)) {
            if (!(current(witness, nowMs) instanceof Report said)) continue;
            heard++;
            if (!(about(broker, said.confirmed) instanceof Observation it)) continue;
            accusers.add(witness.id());
            isDead &= Symptom.of(it.symptom()) == Symptom.DEAD;
            forMs = Math.max(forMs, it.forMs() + nowMs - said.heardMs);
        }
        boolean isMissed = accusers.size() == 1 && heard >= WITNESSES && isOverdue(broker, nowMs);
        if (accusers.size() < WITNESSES && !isMissed) return null;
        // The broker reports a delay of its own, which explains why it does not respond. Its own watchdog allows more
        // time for that.
        if (!isDead && current(broker, nowMs) instanceof Report own && about(broker, own.all) != null) return null;
        String who = isMissed ? "broker " + accusers.getFirst() + ", and the controller missed its heartbeats"
                : "brokers " + accusers.stream().map(String::valueOf).collect(Collectors.joining(" and "));
        return isDead ? new Evidence(Symptom.DEAD, "it refused the connections of " + who, forMs)
                : new Evidence(Symptom.SILENT, "it did not answer " + who, forMs);
    }

    /// Whether the broker's heartbeat is overdue, or any witness other than `accused` reports a symptom of it.
    boolean isTroubled(BrokerImage broker, BrokerImage accused, ClusterImage image, long nowMs) {
        if (isOverdue(broker, nowMs)) return true;
        for (BrokerImage witness : witnesses(accused, image)) {
            if (current(witness, nowMs) instanceof Report said && about(broker, said.all) != null) return true;
        }
        return false;
    }

    private List<BrokerImage> witnesses(BrokerImage accused, ClusterImage image) {
        var witnesses = new ArrayList<BrokerImage>();
        image.brokers().each((id, each) -> {
            if (id != accused.id() && !each.fenced() && !isSuspect.test(id)) witnesses.add(each);
        });
        return witnesses;
    }

    private static Observation about(BrokerImage broker, List<Observation> observations) {
        for (Observation each : observations) {
            if (each.brokerId() == broker.id() && each.brokerEpoch() == broker.epoch()) return each;
        }
        return null;
    }

    void forgetUnregistered(ClusterImage image) {
        latest.keySet().removeIf(id -> image.broker(id) == null);
    }
}
