package moldau.state.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntPredicate;
import moldau.state.Decision;
import moldau.state.cluster.PeerHealthReports.Evidence;
import moldau.wire.message.BrokerHeartbeatRequest;
import moldau.wire.message.BrokerHeartbeatResponse;
import moldau.wire.message.BrokerHeartbeatResponse.Wanted;
import moldau.wire.record.MetadataRecord;

/// Fast failover in the controller: removes a broker that is suspected of failure from ISRs and leaderships before its
/// session expires, and decides when it may return.
///
/// ```
///             evidence               healthy for a time that           four times
///                                    doubles with each relapse         as long again
///   trusted ───────────► out ─────────────────────────────────► back ───────────────► trusted
///                     in no ISR that can spare it             in the ISR, but no preferred leader
/// ```
///
/// Only the active controller knows this. A suspect keeps its session, which keeps a second process with its id out.
/// Only one that was found dead may be restarted before that ends. A broker that has restarted is trusted again.
///
/// A leader that may be alive loses only the topics whose [TopicWriters] are idempotent, and none of its
/// [PinnedPartitions]. It keeps the others for as long as its session lasts, as in Apache Kafka.
final class Suspects {
    private static final long OUT_MS_MIN = 1_000;
    private static final int DOUBLINGS_MAX = 7;
    private static final int LEADERSHIP_FACTOR = 4;
    /// How long a broker must be healthy before a new failure no longer counts as a relapse. It exceeds the interval of
    /// preferred elections, each of which may cause one.
    private static final long FORGIVEN_MS = 30 * 60_000;
    /// A failover adds load for about this long, and so counts against the next one.
    private static final long AFTERMATH_MS = 10_000;
    /// How long a failover that an overload may have caused counts against the next. Under overload, brokers report
    /// themselves as slow one after the other, each when the previous one is back.
    private static final long OVERLOAD_MS = 120_000;
    /// A leader's writes have been late for longer than this by the time that it reports itself as slow.
    private static final long LATE_BEFORE_REPORT_MS = 1_000;
    /// A leader whose followers have stalled stops reporting itself as slow within this time after their return: the
    /// five seconds for which a report can outlast its cause, and time for the next heartbeat.
    private static final long REPORT_OUTLASTS_MS = 6_000;

    private final Map<Integer, Suspect> suspects = new TreeMap<>();
    private final PeerHealthReports reports = new PeerHealthReports(this::isOut);
    private final PreferredElections preferredElections = new PreferredElections(this::mayLeadUnasked);
    /// When brokers were heard again after a silence, lately.
    private final Map<Integer, Long> returnedMs = new TreeMap<>();
    private final Leases leases;
    private IntPredicate isConnected = _ -> false;
    private IntPredicate hasMoved = _ -> false;

    private static final class Suspect {
        long epoch;
        Symptom symptom;
        int relapses;
        boolean isOut;
        boolean mayLeadAgain;
        long outSinceMs;
        /// `Long.MAX_VALUE` while it is not healthy.
        long healthySinceMs;

        long outMs() {
            return OUT_MS_MIN << Math.min(relapses, DOUBLINGS_MAX);
        }

        /// Whether this broker's recent failover counts against the limit when another broker shows the symptom `next`.
        boolean countsTowardLimit(Symptom next, long nowMs) {
            boolean mayBeOverload = symptom != Symptom.DEAD && next != Symptom.DEAD
                    && (symptom != Symptom.SILENT || next != Symptom.SILENT);
            return mayBeOverload ? nowMs - outSinceMs < OVERLOAD_MS : isOut && nowMs - outSinceMs < AFTERMATH_MS;
        }
    }

    Suspects(Leases leases) {
        this.leases = leases;
    }

    void begin(long nowMs) {
        reports.begin(nowMs);
    }

    void connections(IntPredicate isConnected) {
        this.isConnected = isConnected;
    }

    void movedBrokers(IntPredicate hasMoved) {
        this.hasMoved = hasMoved;
    }

    void registered(int broker, long epoch) {
        if (suspects.get(broker) instanceof Suspect it && it.epoch != epoch) suspects.remove(broker);
    }

    /// When fast failover took the broker out of its ISRs; -1 if it is not out.
    long outSinceMs(int broker) {
        return isOut(broker) ? suspects.get(broker).outSinceMs : -1;
    }

    boolean isOut(int broker) {
        return suspects.get(broker) instanceof Suspect it && it.isOut;
    }

    /// Whether a preferred election may give the broker its leaderships back.
    boolean mayLeadAgain(int broker) {
        return !(suspects.get(broker) instanceof Suspect it) || it.mayLeadAgain;
    }

    private boolean mayLeadUnasked(int broker) {
        return mayLeadAgain(broker) && !hasMoved.test(broker);
    }

    private boolean wasSuspectLately(int broker, long nowMs) {
        return suspects.get(broker) instanceof Suspect it && nowMs - it.healthySinceMs < FORGIVEN_MS;
    }

    /// Submits the changes of the periodic election of preferred leaders.
    void electPreferred(Scene scene, long nowMs, PlannedChange.Sink changes) {
        preferredElections.elect(scene, broker -> wasSuspectLately(broker, nowMs), nowMs, changes);
    }

    /// As [PreferredElections#deadlineMs].
    long handbackDeadlineMs() {
        return preferredElections.deadlineMs();
    }

    /// Handles a broker heartbeat, including its health observations, and evicts a broker that they show to have
    /// failed.
    ///
    /// @param ordinary handles the heartbeat by Kafka's usual rules
    Decision<MetadataRecord, BrokerHeartbeatResponse> heartbeat(
            Scene scene, BrokerHeartbeatRequest request, long nowMs,
            Function<BrokerHeartbeatRequest, Decision<MetadataRecord, BrokerHeartbeatResponse>> ordinary) {
        BrokerImage sender = scene.image().broker(request.brokerId());
        if (sender == null || sender.epoch() != request.brokerEpoch() || !sender.hasFastFailover()) {
            return ordinary.apply(request);
        }
        boolean wasOverdue = reports.isOverdue(sender, nowMs);
        if (wasOverdue) noteReturn(sender.id(), nowMs);
        boolean isUnconfirmed = reports.hear(sender, request, nowMs);
        noteDeaths(sender, scene.image(), nowMs);
        if (!mayLeadAgain(sender.id())) recover(sender, wasOverdue, scene.image(), nowMs);
        boolean staysFenced = sender.fenced() && isOut(sender.id()) && Spares.everywhere(scene, sender.id());
        var decision = ordinary.apply(staysFenced ? request.withWantFence(true) : request);
        var records = new ArrayList<>(LeaderPins.changes(scene.image(), request));
        TopicWriters.heard(scene.image(), request, records);
        BrokerHeartbeatResponse answer = decision.answer()
                .withWantsConfirmation(isUnconfirmed || !records.isEmpty())
                .withHandOver(toHandOver(scene, sender, request));
        records.addAll(decision.records());
        // An eviction is computed from the current image, so it cannot follow other records that are not yet applied.
        if (!records.isEmpty()) return Decision.of(records, answer);
        for (var each : reports.confirmedBy(sender)) {
            var eviction = evict(scene, scene.image().broker(each.brokerId()), answer, nowMs);
            if (eviction != null) return eviction;
        }
        if (request.released().isEmpty() || !preferredElections.isAsking()) return Decision.answer(answer);
        PartitionFilter released =
                new PinnedPartitions(scene.image()).without(new PinnedPartitions(scene.image(), request));
        new Elections(scene, records).preferred(released.and(preferredElections::isDue));
        return Decision.of(records, answer);
    }

    private void noteReturn(int broker, long nowMs) {
        returnedMs.values().removeIf(each -> nowMs - each >= REPORT_OUTLASTS_MS);
        returnedMs.put(broker, nowMs);
    }

    /// A death counts also if no partition can spare the broker, since its return is most urgent then.
    private void noteDeaths(BrokerImage witness, ClusterImage image, long nowMs) {
        for (var each : reports.confirmedBy(witness)) {
            if (image.broker(each.brokerId()) instanceof BrokerImage broker
                    && reports.against(broker, image, nowMs) instanceof Evidence it && isDead(broker, it.symptom())) {
                leases.foundDead(broker.id());
            }
        }
    }

    /// A proxy or a firewall can refuse connections for a living broker, but a dead one keeps none open.
    private boolean isDead(BrokerImage broker, Symptom symptom) {
        return symptom == Symptom.DEAD && !isConnected.test(broker.id());
    }

    /// Returns the pinned partitions that would go back to their preferred leader if this one released them.
    private List<Wanted> toHandOver(Scene scene, BrokerImage leader, BrokerHeartbeatRequest request) {
        if (request.pinnedTopics().isEmpty() || !preferredElections.isAsking()) return List.of();
        // Topics that only other brokers have pinned are not requested, because this leader cannot know whether they
        // get writes with `acks=0`.
        LeaderPins own = LeaderPins.of(scene.image(), leader.id());
        return ledBy(leader).and((topic, _) -> own.has(topic.id())).and(preferredElections::isDue)
                .list(scene.image(), Wanted::new);
    }

    private static PartitionFilter ledBy(BrokerImage broker) {
        return (topic, index) -> topic.partition(index).leader() == broker.id();
    }

    private void recover(BrokerImage broker, boolean wasOverdue, ClusterImage image, long nowMs) {
        Suspect it = suspects.get(broker.id());
        if (!it.isOut) {
            it.mayLeadAgain = nowMs - it.healthySinceMs >= (1 + LEADERSHIP_FACTOR) * it.outMs();
            return;
        }
        boolean isIll = wasOverdue || reports.against(broker, image, nowMs) != null;
        it.healthySinceMs = isIll ? Long.MAX_VALUE : Math.min(it.healthySinceMs, nowMs);
        it.isOut = isIll || nowMs - it.healthySinceMs < it.outMs();
    }

    /// Returns the evidence on which the broker may be taken out now, or null if it may not.
    private Evidence verdict(Scene scene, BrokerImage broker, long nowMs) {
        if (broker == null || !broker.isActive() || !broker.hasFastFailover()) return null;
        Evidence evidence = reports.against(broker, scene.image(), nowMs);
        if (evidence == null || reports.mayBeUsual(broker, evidence, scene.image(), nowMs)) return null;
        if (exceedsFailoverLimit(broker, evidence, scene.image(), nowMs)) return null;
        // A healthy leader also reports itself as slow if its followers have died or stalled, and they must not get its
        // partitions.
        boolean mayBeLastAlive = evidence.symptom() == Symptom.SLOW_LEADER
                && (!leases.areAllHeardSince(scene.image(), nowMs - evidence.forMs() - LATE_BEFORE_REPORT_MS)
                        || mayHaveOutlastedItsCause(broker.id(), evidence, scene.image(), nowMs));
        return mayBeLastAlive ? null : evidence;
    }

    /// Returns do not excuse a leader that lags as a follower too. A controller whose own network is slow sees the
    /// other brokers return again and again, and would otherwise never move the partitions of its own node.
    private boolean mayHaveOutlastedItsCause(int leader, Evidence report, ClusterImage image, long nowMs) {
        return (haveSeveralJustReturned(leader, nowMs) || mayHaveMissedReturns(report, nowMs))
                && !isOutOfSync(leader, image);
    }

    private static boolean isOutOfSync(int broker, ClusterImage image) {
        PartitionFilter lagging = (topic, index) -> topic.partition(index) instanceof PartitionImage it
                && it.hasLeader() && it.replicas().has(broker) && !it.isr().has(broker) && !it.adding().has(broker);
        return !lagging.list(image, Wanted::new).isEmpty();
    }

    /// A leader blames itself only if at least two of its followers are late.
    private boolean haveSeveralJustReturned(int leader, long nowMs) {
        return returnedMs.entrySet().stream()
                .filter(each -> each.getKey() != leader && nowMs - each.getValue() < REPORT_OUTLASTS_MS).count() >= 2;
    }

    /// A new controller has not seen who was silent before it began, and that silence may be why it was elected.
    private boolean mayHaveMissedReturns(Evidence report, long nowMs) {
        return nowMs - reports.begunMs() < Math.min(report.forMs(), REPORT_OUTLASTS_MS);
    }

    /// A suspect that may be alive keeps what a sudden change of leader could harm. It also stays in the ISR of a
    /// leader without fast failover, which goes by its own lag time and would throttle the suspect's return.
    private PartitionFilter staysIn(ClusterImage image, BrokerImage suspect, Symptom symptom) {
        if (isDead(suspect, symptom)) return (_, _) -> false;
        var pinned = new PinnedPartitions(image);
        return (topic, index) -> {
            int leader = topic.partition(index).leader();
            if (leader == suspect.id()) return pinned.has(topic, index) || !TopicWriters.areIdempotent(image, topic);
            return symptom != Symptom.DEAD && image.broker(leader) instanceof BrokerImage it && !it.hasFastFailover();
        };
    }

    /// Returns null if there is no reason to take the broker out, or nothing that it could be taken out of.
    private Decision<MetadataRecord, BrokerHeartbeatResponse> evict(
            Scene scene, BrokerImage broker, BrokerHeartbeatResponse answer, long nowMs) {
        Evidence evidence = verdict(scene, broker, nowMs);
        if (evidence == null) return null;
        List<MetadataRecord> records =
                Heartbeats.evict(scene, broker, staysIn(scene.image(), broker, evidence.symptom()));
        if (records.isEmpty()) return null;
        // The sender may know of a second suspect, which has to wait until these records are applied.
        BrokerHeartbeatResponse again = answer.withWantsConfirmation(true);
        if (isOut(broker.id())) return Decision.of(records, again);
        takeOut(broker, evidence.symptom(), nowMs);
        suspects.keySet().removeIf(id -> scene.image().broker(id) == null);
        reports.forgetUnregistered(scene.image());
        return Decision.of(records, again.withFailovers(List.of(BrokerHeartbeatResponse.Failover.DEFAULT
                .withNodeId(broker.id())
                .withKind(evidence.symptom().name())
                .withEvidence(evidence.text())
                .withWaitedMs(evidence.forMs()))));
    }

    private void takeOut(BrokerImage broker, Symptom symptom, long nowMs) {
        Suspect it = suspects.get(broker.id());
        boolean isRelapse = it != null && nowMs - it.healthySinceMs < FORGIVEN_MS;
        if (isRelapse) it.relapses++;
        else it = new Suspect();
        suspects.put(broker.id(), it);
        it.epoch = broker.epoch();
        it.symptom = symptom;
        it.isOut = true;
        it.mayLeadAgain = false;
        it.outSinceMs = nowMs;
        it.healthySinceMs = Long.MAX_VALUE;
    }

    /// Whether suspecting this broker would exceed the [FailoverLimit], which points to an overload. An overload
    /// closes no listener, so brokers that are merely late do not block the failover of a dead one.
    private boolean exceedsFailoverLimit(BrokerImage accused, Evidence evidence, ClusterImage image, long nowMs) {
        var ill = new ArrayList<>(List.of(accused));
        int serving = 0;
        for (var entry : image.brokers()) {
            BrokerImage each = entry.getValue();
            boolean isRecent = suspects.get(each.id()) instanceof Suspect it
                    && it.countsTowardLimit(evidence.symptom(), nowMs);
            if (each.fenced() && !isRecent) continue;
            serving++;
            if (each == accused || !each.hasFastFailover()) continue;
            boolean isIll = isRecent || reports.against(each, image, nowMs) != null
                    || evidence.symptom() != Symptom.DEAD && reports.isTroubled(each, accused, image, nowMs);
            if (isIll) ill.add(each);
        }
        return !FailoverLimit.allows(ill, serving);
    }
}
