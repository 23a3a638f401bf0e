package moldau.balance.plan;

import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/// The two goals that protect records: enough replicas, and as many racks as possible.
final class ReplicaRepair {
    private final PlacementDraft draft;
    private final List<DraftBroker> takers;

    ReplicaRepair(PlacementDraft draft) {
        this.draft = draft;
        this.takers = draft.takers();
    }

    /// Finds other brokers for the replicas that `mustGo` selects.
    void replace(BiPredicate<DraftPartition, DraftBroker> mustGo, MoveReason reason) {
        for (DraftPartition each : draft.partitions) {
            boolean isAffected = false;
            for (DraftBroker broker : each.brokers) isAffected |= mustGo.test(each, broker);
            // Check the current replicas too. The draft shows a running reassignment as finished, but the broker is not
            // empty yet.
            if (reason == MoveReason.DRAIN) {
                for (int id : each.source.replicas()) isAffected |= mustGo.test(each, draft.broker(id));
            }
            if (!isAffected || !isOpen(each)) continue;
            List<Integer> before = each.brokerIds();
            for (int slot = 0; slot < each.brokers.length; slot++) {
                if (mustGo.test(each, each.brokers[slot])) replace(each, slot, reason);
            }
            if (reason == MoveReason.DRAIN) demote(each, mustGo);
            finish(each, before, reason);
        }
    }

    private void replace(DraftPartition partition, int slot, MoveReason reason) {
        DraftBroker old = partition.brokers[slot];
        // A missing replica is worse than a disk above its limit.
        boolean isMissing = old.source.isAway() || partition.source.offline().contains(old.id);
        DraftBroker target = target(partition, slot, isMissing ? draft.policy.diskCeiling() : draft.policy.diskLimit());
        if (target == null) draft.blocked(partition, obstacle(partition));
        else draft.replace(partition, slot, target, reason);
    }

    /// A replica that has to stay on a drained broker should at least not lead.
    private void demote(DraftPartition partition, BiPredicate<DraftPartition, DraftBroker> mustGo) {
        int last = partition.brokers.length - 1;
        for (int slot = last - 1; slot >= 0; slot--) {
            if (mustGo.test(partition, partition.brokers[slot])) draft.reorder(partition, slot, last, MoveReason.DRAIN);
        }
    }

    /// Adds replicas to those of the chosen partitions that have fewer than `count`, as far as there are brokers.
    void raiseTo(int count, Predicate<DraftPartition> isChosen) {
        int wanted = Math.min(count, takers.size());
        for (DraftPartition each : draft.partitions) {
            if (each.brokers.length >= wanted || !isChosen.test(each) || !isOpen(each)) continue;
            List<Integer> before = each.brokerIds();
            while (each.brokers.length < wanted) {
                DraftBroker target = target(each, -1, draft.policy.diskLimit());
                if (target == null) {
                    draft.blocked(each, obstacle(each));
                    break;
                }
                draft.add(each, target, MoveReason.MORE_REPLICAS);
            }
            finish(each, before, MoveReason.MORE_REPLICAS);
        }
    }

    private boolean isOpen(DraftPartition partition) {
        if (partition.source.leader() < 0) draft.blocked(partition, Obstacle.NO_LEADER);
        else if (partition.isFixed) draft.blocked(partition, Obstacle.REASSIGNING);
        return partition.source.leader() >= 0 && !partition.isFixed;
    }

    /// The controller refuses a reassignment that names a cordoned or unregistered broker. Such a replica has to move
    /// too, or the partition cannot change at all.
    private void finish(DraftPartition partition, List<Integer> before, MoveReason reason) {
        if (partition.brokerIds().equals(before)) return;
        for (int slot = 0; slot < partition.brokers.length; slot++) {
            if (partition.brokers[slot].isAssignable) continue;
            DraftBroker target = target(partition, slot, draft.policy.diskLimit());
            if (target == null || !partition.keepsRacks(slot, target)) {
                if (draft.obstacles.values().stream().noneMatch(each -> each.contains(partition.source.name()))) {
                    draft.blocked(partition, Obstacle.UNASSIGNABLE);
                }
                draft.place(partition, before);
                return;
            }
            draft.replace(partition, slot, target, reason);
        }
    }

    /// Moves replicas that share a rack into racks in which their partition has none.
    void spreadOverRacks() {
        long racks = takers.stream().map(each -> each.rack).distinct().count();
        for (DraftPartition each : draft.partitions) {
            for (int i = 1; racks > 1 && each.mayMove && i < each.brokers.length; i++) {
                if (!spreadOnce(each, racks)) break;
            }
        }
    }

    private boolean spreadOnce(DraftPartition partition, long racks) {
        int crowded = -1;
        for (int slot = 0; slot < partition.brokers.length; slot++) {
            if (!partition.hasOtherIn(partition.brokers[slot].rack, slot)) continue;
            if (crowded < 0 || !isLighter(partition.brokers[slot], partition.brokers[crowded], partition)) {
                crowded = slot;
            }
        }
        if (crowded < 0 || takerRacks(partition) >= racks) return false;
        DraftBroker target = target(partition, crowded, draft.policy.diskLimit());
        if (target == null || partition.hasOtherIn(target.rack, crowded)) return false;
        draft.replace(partition, crowded, target, MoveReason.RACKS);
        return true;
    }

    /// The number of racks in which the partition has a replica on a broker that takes replicas.
    private static int takerRacks(DraftPartition partition) {
        int racks = 0;
        for (int i = 0; i < partition.brokers.length; i++) {
            boolean isFirst = partition.brokers[i].takesReplicas;
            for (int j = 0; j < i; j++) isFirst &= partition.brokers[j].rack != partition.brokers[i].rack;
            if (isFirst) racks++;
        }
        return racks;
    }

    private DraftBroker target(DraftPartition partition, int slot, double useMax) {
        return target(partition, slot, useMax, Set.of());
    }

    /// The best broker for a replica, or null. A new rack comes first, then a disk within its limit, then low load.
    ///
    /// @param slot the replica that is replaced, or -1 for an additional one
    /// @param useMax the share of a disk that must not be exceeded
    /// @param shunned the brokers that must not get the replica
    DraftBroker target(DraftPartition partition, int slot, double useMax, Set<Integer> shunned) {
        DraftBroker best = null;
        int bestRank = Integer.MAX_VALUE;
        for (DraftBroker each : takers) {
            int rank = partition.hasOtherIn(each.rack, slot) ? 3 : 0;
            if (rank > bestRank || rank == bestRank && !isLighter(each, best, partition)) continue;
            if (shunned.contains(each.id) || !draft.accepts(each, partition, useMax)) continue;
            if (!draft.hasRoom(each, partition, draft.policy.diskComfort())) {
                rank += draft.hasRoom(each, partition, draft.policy.diskLimit()) ? 1 : 2;
            }
            if (rank < bestRank || rank == bestRank && isLighter(each, best, partition)) {
                best = each;
                bestRank = rank;
            }
        }
        return best;
    }

    private static boolean isLighter(DraftBroker one, DraftBroker other, DraftPartition partition) {
        return partition.isHeavy && one.bytes != other.bytes ? one.bytes < other.bytes : one.replicas < other.replicas;
    }

    private Obstacle obstacle(DraftPartition partition) {
        Obstacle found = Obstacle.NO_BROKER;
        for (DraftBroker each : takers) {
            if (partition.slotOf(each) >= 0) continue;
            if (partition.canBeServedBy(each)) return Obstacle.NO_ROOM;
            found = each.source.keepsGuaranteesOf(partition.topic) ? Obstacle.NO_REMOTE_STORAGE : Obstacle.ONLY_APACHE;
        }
        return found;
    }
}
