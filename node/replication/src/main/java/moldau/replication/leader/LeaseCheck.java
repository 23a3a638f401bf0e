package moldau.replication.leader;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import moldau.replication.isr.Leading;

/// Decides whether a leader can be sure enough that it still leads to accept a write, and to acknowledge one that no
/// follower has yet. In doubt, a write with `acks=1` waits until it is committed or the doubt is over.
final class LeaseCheck<P extends LedPartition> {
    /// No silence is long enough: the followers must have said that they have another leader.
    private static final long NO_TIMEOUT = Long.MAX_VALUE;

    private final LeaderHost<P> host;
    private final LeaderLease lease;
    private final PinnedTopics pins;
    /// The partitions in which writes with `acks=1` may be waiting.
    private final Set<P> inDoubt = new LinkedHashSet<>();

    LeaseCheck(LeaderHost<P> host, LeaderLease lease, PinnedTopics pins) {
        this.host = host;
        this.lease = lease;
        this.pins = pins;
    }

    boolean isCutOff(P partition, WriteKind kind, long nowMs) {
        Leading leading = partition.leading();
        boolean mayBeReplaced = switch (lease.state()) {
            case NOT_REQUIRED, FRESH -> false;
            case OVERDUE -> !pins.has(partition) && leading.canSpareLeader();
            case EXPIRED -> true;
        };
        return mayBeReplaced && leading.isDeserted(nowMs, silenceTimeoutMs(partition, kind, nowMs))
                && hasSuccessor(leading);
    }

    /// How long the followers may be silent before such a write is rejected.
    private long silenceTimeoutMs(P partition, WriteKind kind, long nowMs) {
        Leading leading = partition.leading();
        // A rejected write with `acks=0` is lost for sure.
        if (kind == WriteKind.UNACKNOWLEDGED || !canBeReplacedEarly(leading)) return NO_TIMEOUT;
        boolean isRetryHarmless = kind == WriteKind.IDEMPOTENT && !pins.has(partition);
        if (isRetryHarmless || lease.isHeld()) return LeaderTimes.DESERTED_MS;
        // The lease also ends when there is no controller, and then nobody replaces a leader that was merely held up.
        return leading.hasInSyncFollower(each -> nowMs < host.receivesUntilMs(each)) ? NO_TIMEOUT : lease.sessionMs();
    }

    /// Whether fast failover could replace this leader. If not, it accepts writes however long its followers are
    /// silent, as in Apache Kafka.
    private boolean canBeReplacedEarly(Leading leading) {
        return lease.isWatched() && leading.canSpareLeader();
    }

    /// Followers that still fetch show that nobody else leads, so a controller that is merely away stops no writes.
    private boolean mayAcknowledgeAlone(P partition, long nowMs) {
        Leading leading = partition.leading();
        boolean stays = leading.replicas().replicas().length == 1 || switch (lease.state()) {
            case NOT_REQUIRED -> true;
            case FRESH, OVERDUE -> pins.state(partition) == PinnedTopics.State.IN_FORCE || !leading.canSpareLeader();
            case EXPIRED ->
                    !leading.isDeserted(nowMs, canBeReplacedEarly(leading) ? LeaderTimes.DESERTED_MS : NO_TIMEOUT);
        };
        return stays || !hasSuccessor(leading);
    }

    private boolean hasSuccessor(Leading leading) {
        return leading.hasInSyncFollower(lease::mayHaveTakenOver);
    }

    boolean acknowledgesAlone(P partition, long nowMs) {
        if (partition.isLeader() && mayAcknowledgeAlone(partition, nowMs)) return true;
        inDoubt.add(partition);
        return false;
    }

    /// Acknowledges the waiting writes where the leadership is certain again, and fails them where this leader is cut
    /// off.
    void check(long nowMs) {
        for (P each : List.copyOf(inDoubt)) {
            if (!each.isLeader()) {
                inDoubt.remove(each);
            } else if (mayAcknowledgeAlone(each, nowMs)) {
                inDoubt.remove(each);
                host.acknowledgeAlone(each);
            } else if (isCutOff(each, WriteKind.PLAIN, nowMs)) {
                inDoubt.remove(each);
                host.sendProducersAway(each);
            }
        }
    }

    boolean isIdle() {
        return inDoubt.isEmpty();
    }
}
