package moldau.broker.replica;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import moldau.broker.failover.LeaderLease;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.broker.partition.Waiter;
import moldau.broker.partition.WriteKind;
import moldau.replication.isr.Leading;

/// Decides whether a leader can be sure enough that it still leads to accept a write, and to acknowledge one that no
/// follower has yet. In doubt, a write with `acks=1` waits until it is committed or the doubt is over. On the shard's
/// loop.
final class LeaseCheck {
    /// About as long as the others need to depose a silent leader.
    static final long DESERTED_MS = 1_500;

    private final Shard shard;
    private final LeaderLease lease;
    private final PinnedTopics pins;
    /// The partitions in which writes with `acks=1` may be waiting.
    private final Set<Partition> inDoubt = new LinkedHashSet<>();

    LeaseCheck(Shard shard, LeaderLease lease, PinnedTopics pins) {
        this.shard = shard;
        this.lease = lease;
        this.pins = pins;
    }

    boolean isCutOff(Partition partition, WriteKind kind) {
        if (!lease.isRequired() || !lease.isOverdue()) return false;
        Leading leading = partition.leading();
        if (lease.isHeld() && (pins.has(partition) || !leading.canSpareLeader())) return false;
        // A rejected write with `acks=0` is lost for sure, so silence is not reason enough: followers must have said
        // that they have another leader.
        long silenceMs = kind == WriteKind.UNACKNOWLEDGED ? Long.MAX_VALUE : DESERTED_MS;
        return leading.isDeserted(shard.clock().nowMs(), silenceMs) && hasSuccessor(leading);
    }

    /// Followers that still fetch show that nobody else leads, so a controller that is merely away stops no writes.
    private boolean mayAcknowledgeAlone(Partition partition) {
        Leading leading = partition.leading();
        if (!lease.isRequired() || leading.replicas().replicas().length == 1) return true;
        boolean stays = lease.isHeld() ? pins.isInForce(partition) || !leading.canSpareLeader()
                : !leading.isDeserted(shard.clock().nowMs(), DESERTED_MS);
        return stays || !hasSuccessor(leading);
    }

    private boolean hasSuccessor(Leading leading) {
        return leading.hasInSyncFollower(lease::maySucceedUs);
    }

    void whenSafe(Partition partition, long endOffset, Waiter waiter) {
        if (partition.isLeader() && mayAcknowledgeAlone(partition)) {
            waiter.committed();
        } else {
            inDoubt.add(partition);
            partition.whenCommitted(endOffset, waiter);
        }
    }

    /// Answers the waiting writes whose doubt is over, one way or the other.
    void look() {
        for (Partition each : List.copyOf(inDoubt)) {
            if (!each.isLeader()) {
                inDoubt.remove(each);
            } else if (mayAcknowledgeAlone(each)) {
                inDoubt.remove(each);
                shard.guard(each).run(each::acknowledgeAlone);
            } else if (isCutOff(each, WriteKind.PLAIN)) {
                inDoubt.remove(each);
                shard.guard(each).run(each::sendProducersAway);
            }
        }
    }

    boolean isIdle() {
        return inDoubt.isEmpty();
    }
}
