package moldau.replication.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import moldau.replication.isr.Durability;
import moldau.replication.isr.Leading;
import moldau.replication.isr.Replicas;
import moldau.wire.Uuid;
import moldau.wire.message.BrokerHeartbeatRequest;
import moldau.wire.message.BrokerHeartbeatResponse;
import moldau.wire.message.BrokerHeartbeatResponse.Planned;
import moldau.wire.message.BrokerHeartbeatResponse.Wanted;

/// Plays a transcript to broker 1, which leads one partition with all replicas in sync. Each line has an event, and
/// after `=>` all that follows from it: results, effects and changes of state.
final class LeaderTranscript implements LeaderHost<LedPartition>, LedPartition {
    /// The beginning of many transcripts.
    static final String PINNED = """
            acks=1 write                      => waits, pin REQUESTED
            controller stores the pins        => acknowledged, pin IN_FORCE
            """;

    private static final Uuid TOPIC = new Uuid(7, 7);
    private static final BrokerHeartbeatResponse GRANT =
            BrokerHeartbeatResponse.DEFAULT.withIsFenced(false).withLeaseMs(9_000);

    private final List<String> seen = new ArrayList<>();
    private final Map<String, Object> states = new HashMap<>();
    private final SteppedClock clock = new SteppedClock();
    private final LeaderLease lease = new LeaderLease(clock, () -> 0);
    private final PinRequests pins = new PinRequests();
    private long appliedEnd;
    private final PlannedRequests plans = new PlannedRequests(() -> appliedEnd);
    private final LeaderAuthority<LedPartition> authority = new LeaderAuthority<>(this, lease, pins, plans, true);
    private Leading leading;
    private long fetches;
    private boolean reachesController = true;

    private LeaderTranscript(int replicas) {
        int[] ids = IntStream.rangeClosed(1, replicas).toArray();
        lead(new Leading.Start(0, 0, 0, 0), new Replicas(1, ids, ids, 1, 0));
        plans.addLoop(() -> {});
        lease.watched(true);
        renew();
        followersFetch();
        noteStates();
    }

    private void lead(Leading.Start start, Replicas replicas) {
        leading = new Leading(start, replicas, Durability.REPLICATED, clock.nowMs());
    }

    static void play(int replicas, String transcript) {
        var leader = new LeaderTranscript(replicas);
        List<String> expected = transcript.lines().map(each -> each.replaceAll(" +", " ")).toList();
        List<String> actual = expected.stream().map(each -> leader.line(each.split(" =>")[0])).toList();
        assertEquals(String.join("\n", expected), String.join("\n", actual));
    }

    private String line(String event) {
        seen.clear();
        if (event.endsWith(" ms pass")) pass(Long.parseLong(event.split(" ")[0]));
        else happen(event);
        noteStates();
        return seen.isEmpty() ? event : event + " => " + String.join(", ", seen);
    }

    private void happen(String event) {
        switch (event) {
            case "idempotent write" -> write(WriteKind.IDEMPOTENT);
            case "acks=1 write" -> write(WriteKind.PLAIN);
            case "acks=0 write" -> write(WriteKind.UNACKNOWLEDGED);
            case "share group locks records" -> authority.recordsLocked(this, clock.nowMs());
            case "followers fetch" -> followersFetch();
            case "followers are dead" -> lease.deadPeers(Set.of(2, 3));
            case "followers name a newer epoch" -> List.of(2, 3).forEach(leading::newerEpochNamedBy);
            case "controller is lost" -> reachesController = false;
            case "controller is back" -> reachesController = true;
            case "controller has no fast failover" -> {
                reachesController = false;
                lease.renew(GRANT.withLeaseMs(0), clock.nowNanos(), 0);
            }
            case "controller stores the pins" -> {
                authority.pinsStored(heartbeat().pinsVersion(), heartbeat().pinnedTopics()::contains);
                authority.metadataApplied(clock.nowMs());
            }
            case "controller suspects" -> pins.wanted(List.of(new Wanted(TOPIC, 0)));
            case "controller trusts" -> pins.wanted(List.of());
            case "topic is deleted" -> authority.topicDeleted(TOPIC);
            case "driver fails" -> authority.cancelHandovers(clock.nowMs());
            default -> plan(event);
        }
    }

    private void plan(String event) {
        switch (event) {
            case "controller plans an election" -> plans.heard(GRANT.withPlanned(List.of(new Planned(TOPIC, 0, 0))));
            case "controller plans nothing" -> plans.heard(GRANT.withLeaseMetadataEnd(appliedEnd + 1));
            case "metadata arrives" -> appliedEnd++;
            case "another broker leads" -> leading = null;
            case "leader epoch rises" -> lead(new Leading.Start(
                    leading.epoch() + 1, leading.endOffset(), 0, leading.highWatermark()), leading.replicas());
            case "heartbeat" -> seen.add(plans.addTo(heartbeat()).drained().isEmpty() ? "not drained" : "drained");
            case "broker shuts down" -> plans.shutDown(() -> seen.add("may leave"));
            case "broker 2 leaves the ISR" -> withoutBroker2(1);
            case "too few are in sync" -> withoutBroker2(3);
            case "leader proposes its successor" -> {
                if (leading.proposed() == null) leading.join(2);
                seen.add(authority.mayProposeOwnRemoval(this, clock.nowMs()) ? "sent" : "not sent");
            }
            case "controller refuses" -> leading.refused(leading.proposed());
            default -> throw new IllegalArgumentException(event);
        }
        authority.checkPlanned(clock.nowMs());
    }

    private void withoutBroker2(int minIsr) {
        int[] ids = leading.replicas().replicas();
        int[] isr = IntStream.of(ids).filter(each -> each != 2).toArray();
        leading.replicas(new Replicas(1, ids, isr, minIsr, 1), clock.nowMs());
    }

    private void write(WriteKind kind) {
        WriteVerdict verdict = authority.admit(this, kind, clock.nowMs());
        if (verdict == WriteVerdict.HOLD) authority.hold(this, () -> seen.add("rejected"));
        if (verdict == WriteVerdict.APPEND) leading.appended(leading.endOffset() + 1);
        if (verdict != WriteVerdict.APPEND || kind != WriteKind.PLAIN) seen.add(verdict.name());
        else seen.add(authority.acknowledgesAlone(this, clock.nowMs()) ? "acknowledged" : "waits");
    }

    /// A follower is known to have taken a response only when it sends its next fetch.
    private void followersFetch() {
        for (int id : new int[] {2, 3, 2, 3}) {
            leading.askedBy(id, ++fetches, 500);
            leading.fetched(new Leading.Follower(id, 1, 0), leading.endOffset(), clock.nowMs());
        }
    }

    private void pass(long ms) {
        for (long endMs = clock.nowMs() + ms; clock.nowMs() < endMs; ) {
            long plannedCheckMs = authority.nextPlannedCheckMs(clock.nowMs());
            clock.pass(Math.min(endMs - clock.nowMs(), LeaderTimes.CHECK_MS) * 1_000_000);
            renew();
            if (!authority.isIdle()) authority.check(clock.nowMs());
            if (clock.nowMs() >= plannedCheckMs) authority.checkPlanned(clock.nowMs());
            noteStates();
        }
    }

    private void renew() {
        if (reachesController) lease.renew(GRANT, clock.nowNanos(), 1_500);
    }

    private BrokerHeartbeatRequest heartbeat() {
        return pins.addTo(BrokerHeartbeatRequest.DEFAULT, 1);
    }

    /// Also checks that the next heartbeat tells the controller the same.
    private void noteStates() {
        note("lease", lease.state());
        note("pin", authority.pin(this));
        note("handover", authority.handover(this));
        note("planned", authority.plannedHandover(this));
        assertEquals(authority.pin(this) == PinnedTopics.State.NONE, heartbeat().pinnedTopics().isEmpty());
        assertEquals(authority.handover(this) != HandoverStage.RELEASED, heartbeat().released().isEmpty());
    }

    private void note(String name, Object state) {
        if (states.put(name, state) != state) seen.add(name + " " + state);
    }

    @Override
    public LedPartition led(Uuid topicId, int index) {
        return isLeader() ? this : null;
    }

    @Override
    public List<LedPartition> allLed() {
        return isLeader() ? List.of(this) : List.of();
    }

    @Override
    public void drainTimedOut(List<LedPartition> partitions) {
        seen.add("warns of followers");
    }

    @Override
    public void electionTimedOut(List<LedPartition> partitions) {
        seen.add("warns of controller");
    }

    @Override
    public int partitionCount(Uuid topicId) {
        return 1;
    }

    @Override
    public long receivesUntilMs(int follower) {
        return 0;
    }

    @Override
    public void writeGathered() {
        // A transcript writes at once.
    }

    @Override
    public void acknowledgeAlone(LedPartition partition) {
        seen.add("acknowledged");
    }

    @Override
    public void sendProducersAway(LedPartition partition) {
        seen.add("sent away");
    }

    @Override
    public Uuid topicId() {
        return TOPIC;
    }

    @Override
    public int index() {
        return 0;
    }

    @Override
    public boolean isLeader() {
        return leading != null;
    }

    @Override
    public Leading leading() {
        return leading;
    }
}
