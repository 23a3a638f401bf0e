package moldau.replication.leader;

import java.util.Set;
import java.util.function.Predicate;
import moldau.base.Task;
import moldau.wire.Uuid;

/// The state machine that decides for the leaders on one event loop which writes they accept, which they acknowledge
/// alone, and when they give way. It does no I/O: its effects go to a [LeaderHost], and into the broker's heartbeats.
///
/// ```text
///   state                  of             rules
///   LeaderLease.State      the broker     LeaseCheck        whether another broker may lead by now
///   PinnedTopics.State     a topic        PinnedTopics      whether suspicion may replace the leader
///   HandoverStage          a partition    LeaderHandovers   how a pinned partition is given up
///   HandoverStage          a partition    PlannedHandovers  how a planned change of leader is prepared
/// ```
///
/// Unless the machine [#isIdle], its driver calls [#check] every [LeaderTimes#CHECK_MS]. Planned changes cannot
/// wait so long, and have [#checkPlanned].
public final class LeaderAuthority<P extends LedPartition> {
    private final LeaderLease lease;
    private final PinRequests requests;
    private final PinnedTopics pins;
    private final LeaseCheck<P> doubts;
    private final LeaderHandovers<P> handovers;
    private final PlannedHandovers<P> planned;
    private final boolean failsOverFast;

    /// The lease and the requests are shared by all event loops of the broker.
    ///
    /// @param failsOverFast false for a broker that no suspicion replaces, and that therefore pins nothing
    public LeaderAuthority(
            LeaderHost<P> host, LeaderLease lease, PinRequests requests, PlannedRequests plans, boolean failsOverFast) {
        LeaderTimes.checkRelations();
        this.lease = lease;
        this.requests = requests;
        this.pins = new PinnedTopics(host, requests);
        this.doubts = new LeaseCheck<>(host, lease, pins);
        this.handovers = new LeaderHandovers<>(host, pins);
        this.planned = new PlannedHandovers<>(host, plans);
        this.failsOverFast = failsOverFast;
    }

    /// A producer has sent a batch.
    public WriteVerdict admit(P partition, WriteKind kind, long nowMs) {
        assert partition.isLeader() : partition;
        if (failsOverFast && kind != WriteKind.IDEMPOTENT) pins.pin(partition, kind, nowMs);
        if (failsOverFast && kind == WriteKind.IDEMPOTENT) pins.writtenIdempotently(partition);
        if (kind == WriteKind.UNACKNOWLEDGED) handovers.cancel(partition, nowMs);
        if (kind == WriteKind.PLAIN && planned.stopsWrites(partition, nowMs)) return WriteVerdict.HOLD;
        if (handovers.stage(partition).stopsWrites()) return WriteVerdict.HANDING_OVER;
        return doubts.isCutOff(partition, kind, nowMs) ? WriteVerdict.CUT_OFF : WriteVerdict.APPEND;
    }

    /// Keeps the rejection of a batch with the verdict [WriteVerdict#HOLD], and runs it when the handover is over.
    public void hold(P partition, Task rejection) {
        planned.hold(partition, rejection);
    }

    /// The leader's open ISR proposal would end a reassignment that removes this broker.
    ///
    /// @return false if it must not be sent yet; the caller then asks again
    public boolean mayProposeOwnRemoval(P partition, long nowMs) {
        return planned.mayPropose(partition, nowMs);
    }

    /// A batch with `acks=1` is in the log.
    ///
    /// @return false if it has to wait until it is committed, or until the host is told what to do with it
    public boolean acknowledgesAlone(P partition, long nowMs) {
        return doubts.acknowledgesAlone(partition, nowMs);
    }

    /// A share group has locked records. Only this leader knows, so another one would deliver them again.
    public void recordsLocked(P partition, long nowMs) {
        assert partition.isLeader() : partition;
        if (failsOverFast) pins.pin(partition, WriteKind.PLAIN, nowMs);
    }

    /// Whether the writes that wait for the followers should rather look for another leader.
    public boolean isCutOff(P partition, long nowMs) {
        return doubts.isCutOff(partition, WriteKind.IDEMPOTENT, nowMs);
    }

    /// The metadata has this version of the broker's own pins, and these topics pinned by any broker.
    public void pinsStored(long version, Predicate<Uuid> byAnyBroker) {
        pins.stored(version, byAnyBroker);
    }

    public void topicDeleted(Uuid topicId) {
        pins.deleted(topicId);
    }

    /// The event loop has applied a change of the metadata.
    public void metadataApplied(long nowMs) {
        doubts.check(nowMs);
    }

    /// Time has passed.
    public void check(long nowMs) {
        doubts.check(nowMs);
        handovers.check(lease.isHeld() ? requests.wanted() : Set.of(), nowMs);
        pins.expire(nowMs);
    }

    public boolean isIdle() {
        return pins.isEmpty() && doubts.isIdle() && handovers.isIdle() && requests.wanted().isEmpty();
    }

    /// The [PlannedRequests] or the metadata have changed, or [#nextPlannedCheckMs] has come.
    public void checkPlanned(long nowMs) {
        planned.check(nowMs);
    }

    /// Returns `Saturating.NEVER` while no planned change is in progress.
    public long nextPlannedCheckMs(long nowMs) {
        return planned.nextCheckMs(nowMs);
    }

    /// Lets all partitions accept writes again, because the driver will not call [#check] for a while.
    public void cancelHandovers(long nowMs) {
        handovers.cancelAll(nowMs);
        planned.cancelAll(nowMs);
    }

    PinnedTopics.State pin(P partition) {
        return pins.state(partition);
    }

    HandoverStage plannedHandover(P partition) {
        return planned.stage(partition);
    }

    HandoverStage handover(P partition) {
        return handovers.stage(partition);
    }
}
