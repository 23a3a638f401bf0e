package moldau.balance.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// A partition in a [PlacementDraft], with the brokers that will hold it.
final class DraftPartition {
    final ClusterLayout.Partition source;
    final ClusterLayout.Topic topic;
    final long bytes;
    final long traffic;

    /// The preferred leader is first.
    DraftBroker[] brokers = {};
    /// The disk of each replica, in the order of `brokers`.
    int[] disks = {};
    /// The most urgent reason for a change; null while there is no change.
    MoveReason reason;
    PlannedMove.Inside inside;

    /// The brokers that the partition has left lately.
    Set<Integer> left = Set.of();

    /// Whether the partition is large or busy enough to be placed by its load. The others are placed by their number.
    boolean isHeavy;
    /// Whether no goal may change the partition any more.
    boolean isFixed;
    /// Whether load balancing may change the preferred leader. Urgent repairs ignore this flag.
    boolean mayChangeLeader;
    /// Whether load balancing and spreading over racks may move replicas. Urgent repairs ignore this flag.
    boolean mayMove;

    DraftPartition(ClusterLayout.Partition source, ClusterLayout.Topic topic, long traffic) {
        this.source = source;
        this.topic = topic;
        this.bytes = Math.max(0, source.bytes());
        this.traffic = traffic;
    }

    /// Returns -1 if the broker will hold no replica.
    int slotOf(DraftBroker broker) {
        for (int i = 0; i < brokers.length; i++) if (brokers[i] == broker) return i;
        return -1;
    }

    /// Whether a replica other than the one in `slot` is in this rack.
    boolean hasOtherIn(int rack, int slot) {
        for (int i = 0; i < brokers.length; i++) if (i != slot && brokers[i].rack == rack) return true;
        return false;
    }

    /// Whether the partition is in at least as many racks if the replica in `slot` goes to `target`.
    boolean keepsRacks(int slot, DraftBroker target) {
        return !hasOtherIn(target.rack, slot) || hasOtherIn(brokers[slot].rack, slot);
    }

    boolean canBeServedBy(DraftBroker broker) {
        return broker.source.canServe(topic);
    }

    void changedFor(MoveReason why) {
        if (reason == null || why.compareTo(reason) < 0) reason = why;
    }

    void fix() {
        isFixed = true;
        mayMove = false;
        mayChangeLeader = false;
    }

    List<Integer> brokerIds() {
        var ids = new ArrayList<Integer>(brokers.length);
        for (DraftBroker each : brokers) ids.add(each.id);
        return List.copyOf(ids);
    }
}
