package moldau.balance.plan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import moldau.balance.plan.ClusterLayout.Partition;
import moldau.balance.plan.ClusterLayout.Stored;
import moldau.client.TopicPartition;

/// The placement that a plan leads to, while the goals work on it. Every change updates the brokers' totals, so no
/// goal has to count again. A reassignment that is in progress counts as if it had ended.
final class PlacementDraft {
    private static final long HEAVY_BYTES = 1 << 20;
    private static final long HEAVY_BYTES_PER_SECOND = 10_000;
    /// A partition below this fraction of the mean size and traffic counts as light, so all light ones together are
    /// negligible.
    private static final double HEAVY_SHARE = 0.05;

    final ClusterLayout layout;
    final BalancePolicy policy;
    final List<DraftBroker> brokers = new ArrayList<>();
    final List<DraftPartition> partitions;
    final Map<Obstacle, Set<TopicPartition>> obstacles = new EnumMap<>(Obstacle.class);
    private final Map<Integer, DraftBroker> byId = new HashMap<>();

    PlacementDraft(ClusterLayout layout, BalancePolicy policy, ToLongFunction<TopicPartition> traffic) {
        this.layout = layout;
        this.policy = policy;
        var racks = new HashMap<String, Integer>();
        for (ClusterLayout.Broker each : layout.brokers().values()) {
            int rack = each.presence() == ClusterLayout.Presence.UNREGISTERED ? -1 - brokers.size()
                    : racks.computeIfAbsent(each.rack() == null ? "" : each.rack(), _ -> racks.size());
            var broker = new DraftBroker(each, brokers.size(), rack, policy.diskComfort());
            broker.takesReplicas &= !policy.drained().contains(each.id()) && !policy.removed().contains(each.id());
            brokers.add(broker);
            byId.put(each.id(), broker);
        }
        // If all brokers share one disk, a move frees as much as it takes, so shared file systems need no tracking.
        for (DraftBroker each : layout.sharesOneDisk() ? List.<DraftBroker>of() : brokers) {
            for (DraftBroker other : brokers) if (other != each) each.meet(other);
        }
        this.partitions = new ArrayList<>(layout.partitions().size());
        for (Partition each : layout.partitions()) partitions.add(read(each, traffic.applyAsLong(each.name())));
        classify();
    }

    private DraftPartition read(Partition source, long traffic) {
        var partition = new DraftPartition(source, layout.topic(source.name().topic()), traffic);
        List<Integer> ids = source.reassigning() == null ? source.replicas() : source.reassigning().to();
        partition.brokers = new DraftBroker[ids.size()];
        partition.disks = new int[ids.size()];
        boolean isHealthy = source.leader() >= 0 && source.inSync().size() == source.replicas().size();
        for (int i = 0; i < ids.size(); i++) {
            DraftBroker broker = byId.get(ids.get(i));
            Stored stored = source.storedOn(broker.id);
            partition.brokers[i] = broker;
            partition.disks[i] = stored == null ? Math.max(0, broker.diskFor(partition.bytes)) : stored.disk();
            count(partition, i, 1);
            if (!source.inSync().contains(broker.id)) reserveRoomToCatchUp(partition, i);
            isHealthy &= broker.isAssignable && broker.source.presence() == ClusterLayout.Presence.UP;
        }
        partition.brokers[0].leads++;
        partition.mayChangeLeader = isHealthy && !partition.topic.isPinned();
        partition.mayMove = partition.mayChangeLeader;
        if (source.reassigning() != null || source.changesDisk()) reserveRoom(partition);
        return partition;
    }

    /// A broker with a new disk looks empty until it has copied its replicas, but that space is not free for others.
    /// The bytes also count as leaving, so that the disk is not relieved of what it does not hold yet.
    private static void reserveRoomToCatchUp(DraftPartition partition, int slot) {
        Partition source = partition.source;
        DraftBroker broker = partition.brokers[slot];
        boolean isAdded = source.reassigning() != null && !source.reassigning().from().contains(broker.id);
        if (isAdded || source.offline().contains(broker.id)) return;
        broker.arriving[partition.disks[slot]] += source.bytesMissingOn(broker.id);
        broker.leaving[partition.disks[slot]] += source.bytesMissingOn(broker.id);
    }

    private void reserveRoom(DraftPartition partition) {
        partition.fix();
        Partition source = partition.source;
        for (int i = 0; source.reassigning() != null && i < partition.brokers.length; i++) {
            DraftBroker broker = partition.brokers[i];
            if (source.reassigning().from().contains(broker.id)) continue;
            // Until the broker reports the new replica, it may be on any of its disks.
            long missing = source.bytesMissingOn(broker.id);
            if (source.storedOn(broker.id) == null) broker.expectAnywhere(missing);
            else broker.arriving[partition.disks[i]] += missing;
        }
        for (Stored each : source.stored()) {
            DraftBroker broker = byId.get(each.broker());
            if (each.futureDisk() >= 0) broker.arriving[each.futureDisk()] += each.bytes();
            if (each.futureDisk() >= 0 || partition.slotOf(broker) < 0) broker.leaving[each.disk()] += each.bytes();
        }
    }

    private void classify() {
        double bytes = 0;
        double traffic = 0;
        for (DraftPartition each : partitions) {
            bytes += each.bytes;
            traffic += each.traffic;
        }
        double bytesLeast = Math.max(HEAVY_BYTES, HEAVY_SHARE * bytes / partitions.size());
        double trafficLeast = Math.max(HEAVY_BYTES_PER_SECOND, HEAVY_SHARE * traffic / partitions.size());
        for (DraftPartition each : partitions) each.isHeavy = each.bytes >= bytesLeast || each.traffic >= trafficLeast;
    }

    /// Returns null if the cluster has no such broker.
    DraftBroker broker(int id) {
        return byId.get(id);
    }

    /// Returns null if the cluster has no such partition.
    DraftPartition partition(TopicPartition name) {
        int index = layout.indexOf(name);
        return index < 0 ? null : partitions.get(index);
    }

    /// Lets the drained brokers take replicas again, unless they are being removed.
    void useDrainedBrokers() {
        for (int id : policy.drained()) {
            if (broker(id) instanceof DraftBroker it && !policy.removed().contains(id)) it.takesReplicas = it.isOpen();
        }
    }

    List<DraftBroker> takers() {
        return brokers.stream().filter(each -> each.takesReplicas).toList();
    }

    /// Whether a broker can take a replica without filling its disk above the share `use`.
    boolean accepts(DraftBroker target, DraftPartition partition, double use) {
        return target.takesReplicas && partition.slotOf(target) < 0 && partition.canBeServedBy(target)
                && hasRoom(target, partition, use);
    }

    boolean hasRoom(DraftBroker target, DraftPartition partition, double use) {
        // On a single disk, a move needs room only while it runs.
        double most = layout.sharesOneDisk() ? 1 : use;
        Stored stored = original(target, partition);
        return stored != null ? target.peakUse(stored.disk(), 0) <= most
                : target.peakUse(target.diskFor(partition.bytes), partition.bytes) <= most;
    }

    /// Like [#accepts], for load balancing. Such a move is not urgent, so it must not force a broker to purge a deleted
    /// topic early.
    boolean acceptsForBalancing(DraftBroker target, DraftPartition partition, double use) {
        if (!accepts(target, partition, use)) return false;
        return !target.keepsDeletedTopics || layout.sharesOneDisk() || original(target, partition) != null
                || target.hasRoomBesideKept(target.diskFor(partition.bytes), partition.bytes, use);
    }

    /// The replica that the broker has before the plan, or null.
    private static Stored original(DraftBroker broker, DraftPartition partition) {
        Stored stored = partition.source.storedOn(broker.id);
        return stored != null && partition.source.replicas().contains(broker.id) ? stored : null;
    }

    /// Moves the replica in `slot` to another broker, which also takes over its place in the order of preference.
    void replace(DraftPartition partition, int slot, DraftBroker target, MoveReason reason) {
        assert !partition.isFixed && partition.slotOf(target) < 0 : partition.source;
        leave(partition, slot);
        enter(partition, slot, target);
        partition.changedFor(reason);
    }

    void add(DraftPartition partition, DraftBroker target, MoveReason reason) {
        assert !partition.isFixed && partition.slotOf(target) < 0 : partition.source;
        int slot = partition.brokers.length;
        partition.brokers = Arrays.copyOf(partition.brokers, slot + 1);
        partition.disks = Arrays.copyOf(partition.disks, slot + 1);
        enter(partition, slot, target);
        partition.changedFor(reason);
    }

    /// Gives the partition exactly these brokers.
    void place(DraftPartition partition, List<Integer> ids) {
        for (int i = 0; i < partition.brokers.length; i++) leave(partition, i);
        partition.brokers = new DraftBroker[ids.size()];
        partition.disks = new int[ids.size()];
        for (int i = 0; i < ids.size(); i++) enter(partition, i, byId.get(ids.get(i)));
    }

    /// Takes the replica in `slot` out of the order of preference, and inserts it at `position`.
    void reorder(DraftPartition partition, int slot, int position, MoveReason reason) {
        assert !partition.isFixed : partition.source;
        partition.brokers[0].leads--;
        DraftBroker broker = partition.brokers[slot];
        int disk = partition.disks[slot];
        int step = Integer.signum(position - slot);
        for (int i = slot; i != position; i += step) {
            partition.brokers[i] = partition.brokers[i + step];
            partition.disks[i] = partition.disks[i + step];
        }
        partition.brokers[position] = broker;
        partition.disks[position] = disk;
        partition.brokers[0].leads++;
        partition.changedFor(reason);
    }

    /// Moves the replica in `slot` to another disk of its broker.
    void changeDisk(DraftPartition partition, int slot, int disk) {
        DraftBroker broker = partition.brokers[slot];
        broker.leaving[partition.disks[slot]] += partition.bytes;
        broker.held[partition.disks[slot]]--;
        broker.arriving[disk] += partition.bytes;
        broker.held[disk]++;
        partition.disks[slot] = disk;
        partition.inside = new PlannedMove.Inside(broker.id, broker.disk(disk).path());
        partition.changedFor(MoveReason.DISK);
        partition.fix();
    }

    void blocked(DraftPartition partition, Obstacle obstacle) {
        obstacles.computeIfAbsent(obstacle, _ -> new LinkedHashSet<>()).add(partition.source.name());
    }

    private void leave(DraftPartition partition, int slot) {
        DraftBroker broker = partition.brokers[slot];
        count(partition, slot, -1);
        if (slot == 0) broker.leads--;
        if (original(broker, partition) instanceof Stored stored) broker.leaving[stored.disk()] += stored.bytes();
        else if (!partition.source.replicas().contains(broker.id)) {
            broker.arriving[partition.disks[slot]] -= partition.bytes;
        }
    }

    private void enter(DraftPartition partition, int slot, DraftBroker broker) {
        Stored stored = original(broker, partition);
        int disk = stored != null ? stored.disk() : Math.max(0, broker.diskFor(partition.bytes));
        partition.brokers[slot] = broker;
        partition.disks[slot] = disk;
        count(partition, slot, 1);
        if (slot == 0) broker.leads++;
        if (stored != null) broker.leaving[disk] -= stored.bytes();
        else if (!partition.source.replicas().contains(broker.id)) broker.arriving[disk] += partition.bytes;
    }

    private static void count(DraftPartition partition, int slot, int sign) {
        DraftBroker broker = partition.brokers[slot];
        broker.replicas += sign;
        broker.bytes += sign * partition.bytes;
        broker.traffic += sign * partition.traffic;
        broker.held[partition.disks[slot]] += sign;
    }
}
