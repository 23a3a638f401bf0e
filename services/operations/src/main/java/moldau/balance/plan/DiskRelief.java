package moldau.balance.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/// The goals for disks: no leader on a full disk, and no disk above its limit.
final class DiskRelief {
    private final PlacementDraft draft;

    DiskRelief(PlacementDraft draft) {
        this.draft = draft;
    }

    /// A leader whose disk is full refuses all writes, while a follower whose disk is full only leaves the ISR. So the
    /// leader hands over to an in-sync replica that has room. That copies nothing, and must not wait for a copy.
    /// Moldau's controller accepts the new order of the replicas also if one of them is cordoned.
    void handOver() {
        if (draft.brokers.stream().flatMap(each -> each.source.disks().stream())
                .noneMatch(ClusterLayout.Disk::isFull)) {
            return;
        }
        for (DraftPartition each : draft.partitions) {
            if (each.isFixed || each.reason != null || !draft.layout.isOnFullDisk(each.source, each.source.leader())) {
                continue;
            }
            List<Integer> successors = draft.layout.successors(each.source, each.brokerIds());
            int best = -1;
            boolean areRegistered = true;
            for (int slot = 0; slot < each.brokers.length; slot++) {
                DraftBroker broker = each.brokers[slot];
                areRegistered &= broker.source.presence() != ClusterLayout.Presence.UNREGISTERED;
                boolean canLead = successors.contains(broker.id);
                if (canLead && (best < 0 || best > 0 && broker.leads < each.brokers[best].leads)) best = slot;
            }
            if (best < 0 || best > 0 && !areRegistered) continue;
            draft.reorder(each, best, 0, MoveReason.FULL_LEADER);
            each.fix();
        }
    }

    /// Moves replicas off each disk that is above its limit, to the broker's other disks or else to other brokers.
    ///
    /// @param mayBlockWrites see [Planner#forCommand]
    void relieve(boolean mayBlockWrites) {
        if (draft.layout.sharesOneDisk()) return;
        var repair = new ReplicaRepair(draft);
        List<List<DraftPartition>> held = null;
        for (DraftBroker broker : draft.brokers) {
            for (int disk = 0; disk < broker.diskCount(); disk++) {
                if (broker.finalUse(disk) <= draft.policy.diskLimit()) continue;
                if (held == null) held = heldByBrokers();
                relieve(broker, disk, held.get(broker.index), repair, mayBlockWrites);
            }
        }
    }

    private List<List<DraftPartition>> heldByBrokers() {
        var held = new ArrayList<List<DraftPartition>>();
        draft.brokers.forEach(_ -> held.add(new ArrayList<>()));
        for (DraftPartition each : draft.partitions) {
            if (each.isHeavy) for (DraftBroker broker : each.brokers) held.get(broker.index).add(each);
        }
        return held;
    }

    private void relieve(
            DraftBroker broker, int disk, List<DraftPartition> held, ReplicaRepair repair, boolean mayBlockWrites) {
        held.sort(Comparator.comparingLong((DraftPartition each) -> each.bytes).reversed());
        for (DraftPartition each : held) {
            if (broker.finalUse(disk) <= draft.policy.diskLimit()) return;
            int slot = each.slotOf(broker);
            if (each.isFixed || each.topic.isPinned() || slot < 0 || each.disks[slot] != disk
                    || each.source.storedOn(broker.id) == null) {
                continue;
            }
            double use = targetUse(broker.finalUse(disk));
            Set<Integer> shunned = broker.finalUse(disk) > draft.policy.diskCeiling() ? Set.of() : each.left;
            int other = each.reason == null && !shunned.contains(broker.id) ? otherDisk(broker, each, use) : -1;
            if (other >= 0) {
                draft.changeDisk(each, slot, other);
            } else if (mayLeave(each, broker) && (mayBlockWrites || each.brokers.length >= each.topic.minInSync())) {
                DraftBroker target = repair.target(each, slot, use, shunned);
                if (target != null && each.keepsRacks(slot, target)) draft.replace(each, slot, target, MoveReason.DISK);
            }
        }
    }

    /// Returns the usage up to which a target disk may be filled. It keeps a margin below the limit, or the replica
    /// would soon move again, unless the source disk exceeds the limit by more than that margin.
    private double targetUse(double sourceUse) {
        double limit = draft.policy.diskLimit();
        double comfort = draft.policy.diskComfort();
        return sourceUse - limit > limit - comfort ? limit : comfort;
    }

    /// The broker's emptiest disk that has room for the replica, or -1.
    private int otherDisk(DraftBroker broker, DraftPartition partition, double use) {
        int best = -1;
        for (int i = 0; i < broker.diskCount(); i++) {
            boolean fits = broker.isUsable(i) && broker.disk(i).totalBytes() > 0
                    && broker.peakUse(i, partition.bytes) <= use;
            if (fits && (best < 0 || broker.peakUse(i, 0) < broker.peakUse(best, 0))) best = i;
        }
        return best;
    }

    /// The replica on the filling disk may have fallen behind, but all others must be healthy.
    private static boolean mayLeave(DraftPartition partition, DraftBroker broker) {
        if (partition.source.leader() < 0) return false;
        for (DraftBroker each : partition.brokers) {
            boolean isNew = !partition.source.replicas().contains(each.id);
            if (each == broker || isNew) continue;
            if (!each.isAssignable || !partition.source.inSync().contains(each.id)) return false;
        }
        return true;
    }
}
