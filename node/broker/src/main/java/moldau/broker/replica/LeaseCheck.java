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
import moldau.replication.isr.SlowBrokers;

/// Decides whether a leader can be sure enough that it still leads to accept a write, and to acknowledge one that no
/// follower has yet. In doubt, a write with `acks=1` waits until it is committed or the doubt is over. On the shard's
/// loop.
final class LeaseCheck {
    /// How long the followers may be silent. It is about as long as the cluster needs to replace an unresponsive
    /// leader.
    static final long DESERTED_MS = 1_500;

    /// No silence is long enough: the followers must have said that they have another leader.
    private static final long NO_TIMEOUT = Long.MAX_VALUE;

    private final Shard shard;
    private final LeaderLease lease;
    private final PinnedTopics pins;
    private final SlowBrokers slow;
    /// The partitions in which writes with `acks=1` may be waiting.
    private final Set<Partition> inDoubt = new LinkedHashSet<>();

    LeaseCheck(Shard shard, LeaderLease lease, PinnedTopics pins, SlowBrokers slow) {
        this.shard = shard;
        this.lease = lease;
        this.pins = pins;
        this.slow = slow;
    }

    boolean isCutOff(Partition partition, WriteKind kind) {
        if (!lease.isRequired() || !lease.isOverdue()) return false;
        Leading leading = partition.leading();
        if (lease.isHeld() && (pins.has(partition) || !leading.canSpareLeader())) return false;
        long nowMs = shard.clock().nowMs();
        return leading.isDeserted(nowMs, silenceTimeoutMs(partition, kind, nowMs)) && hasSuccessor(leading);
    }

    /// How long the followers may be silent before such a write is rejected.
    private long silenceTimeoutMs(Partition partition, WriteKind kind, long nowMs) {
        Leading leading = partition.leading();
        // A rejected write with `acks=0` is lost for sure.
        if (kind == WriteKind.UNACKNOWLEDGED || !canBeReplacedEarly(leading)) return NO_TIMEOUT;
        boolean isRetryHarmless = kind == WriteKind.IDEMPOTENT && !pins.has(partition);
        if (isRetryHarmless || lease.isHeld()) return DESERTED_MS;
        // The lease also ends when there is no controller, and then nobody replaces a leader that was merely held up.
        return leading.hasInSyncFollower(each -> nowMs < slow.receivesUntilMs(each)) ? NO_TIMEOUT : lease.sessionMs();
    }

    /// Whether fast failover could replace this leader. If not, it accepts writes however long its followers are
    /// silent, as in Apache Kafka.
    private boolean canBeReplacedEarly(Leading leading) {
        return lease.isWatched() && leading.canSpareLeader();
    }

    /// Followers that still fetch show that nobody else leads, so a controller that is merely away stops no writes.
    private boolean mayAcknowledgeAlone(Partition partition) {
        Leading leading = partition.leading();
        if (!lease.isRequired() || leading.replicas().replicas().length == 1) return true;
        boolean stays = lease.isHeld() ? pins.isInForce(partition) || !leading.canSpareLeader()
                : !leading.isDeserted(shard.clock().nowMs(), canBeReplacedEarly(leading) ? DESERTED_MS : NO_TIMEOUT);
        return stays || !hasSuccessor(leading);
    }

    private boolean hasSuccessor(Leading leading) {
        return leading.hasInSyncFollower(lease::mayHaveTakenOver);
    }

    void whenSafe(Partition partition, long endOffset, Waiter waiter) {
        if (partition.isLeader() && mayAcknowledgeAlone(partition)) {
            waiter.committed();
        } else {
            inDoubt.add(partition);
            partition.whenCommitted(endOffset, waiter);
        }
    }

    /// Acknowledges the waiting writes where the leadership is certain again, and fails them where this leader is cut
    /// off.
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
