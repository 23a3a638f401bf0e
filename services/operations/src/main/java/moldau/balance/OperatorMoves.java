package moldau.balance;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.balance.MoveThrottles.Mark;
import moldau.balance.PastMove.Outcome;
import moldau.balance.plan.BalancePolicy;
import moldau.balance.plan.ClusterLayout;
import moldau.balance.plan.ClusterLayout.Partition;
import moldau.balance.plan.ClusterLayout.Presence;
import moldau.balance.plan.ClusterLayout.Reassigning;
import moldau.balance.plan.MoveReason;
import moldau.balance.plan.PlannedMove;
import moldau.client.TopicPartition;

/// Notices from successive surveys which replicas somebody other than the balancer moves.
final class OperatorMoves {
    /// @param replicas without those that are being added
    /// @param reassigning null if no reassignment was in progress
    /// @param reason null unless one of Moldau's commands has marked the reassignment
    private record Seen(List<Integer> replicas, Reassigning reassigning, MoveReason reason) {}

    private Map<TopicPartition, Seen> seen = Map.of();

    /// Returns the operators' moves that have ended since the last survey.
    ///
    /// @param own the partitions that the balancer is moving
    List<PastMove> see(ClusterLayout layout, BalancePolicy policy, Set<TopicPartition> own, long wallMs) {
        Map<TopicPartition, Mark> marks = MoveThrottles.marks(layout);
        var next = new HashMap<TopicPartition, Seen>();
        var ended = new ArrayList<PastMove>();
        for (Partition each : layout.partitions()) {
            Reassigning moving = each.reassigning();
            Mark mark = marks.get(each.name());
            MoveReason marked = mark != null && mark.isOfCommand() ? mark.reason() : null;
            next.put(each.name(), new Seen(moving == null ? each.replicas() : moving.from(), moving, marked));
            if (moving != null || own.contains(each.name()) || !(seen.get(each.name()) instanceof Seen before)) {
                continue;
            }
            // Compare as sets, because a cancelled reassignment can leave the old replicas in another order.
            boolean isCancelled = before.reassigning != null
                    && Set.copyOf(before.replicas).equals(Set.copyOf(each.replicas()));
            if (!isCancelled && before.replicas.equals(each.replicas())) continue;
            List<Integer> to = isCancelled ? before.reassigning.to() : each.replicas();
            MoveReason reason = marked != null ? marked : before.reason != null ? before.reason
                    : likelyReason(before.replicas, to, layout, policy);
            ended.add(new PastMove(wallMs, new PlannedMove(each.name(), before.replicas, to, reason, each.bytes(),
                    null), true, isCancelled ? Outcome.CANCELLED : Outcome.DONE));
        }
        seen = next;
        return ended;
    }

    /// Guesses the reason of a move from its replicas. A command's move may begin and end between two surveys, so that
    /// its recorded reason is never seen.
    private static MoveReason likelyReason(
            List<Integer> from, List<Integer> to, ClusterLayout layout, BalancePolicy policy) {
        if (to.containsAll(from)) return to.size() > from.size() ? MoveReason.MORE_REPLICAS : MoveReason.BY_HAND;
        boolean isDrain = from.stream().allMatch(id -> to.contains(id) || policy.drained().contains(id)
                || policy.removed().contains(id) || !layout.brokers().containsKey(id)
                || layout.brokers().get(id).presence() == Presence.UNREGISTERED);
        return isDrain ? MoveReason.DRAIN : MoveReason.BY_HAND;
    }
}
