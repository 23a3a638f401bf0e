package moldau.balance.plan;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import moldau.client.TopicPartition;
import moldau.wire.inventory.SafeReplication;

/// Makes one plan. The caller names the goals in their order of importance, and no goal undoes an earlier one:
///
/// ```java
/// BalancePlan plan = Planner.forCommand(layout, policy, traffic).raiseTo(3).balance().plan();
/// ```
///
/// The full order is: enough replicas, as many racks as possible, no disk above its limit, even bytes and traffic, and
/// even leaders. No goal touches a partition that is being reassigned.
public final class Planner {
    private final PlacementDraft draft;
    private final boolean isCommand;
    private final List<BalancePlan.Share> before;

    private Planner(
            ClusterLayout layout, BalancePolicy policy, ToLongFunction<TopicPartition> traffic, boolean isCommand) {
        this.draft = new PlacementDraft(layout, policy, traffic);
        this.isCommand = isCommand;
        this.before = draft.brokers.stream().map(DraftBroker::share).toList();
        for (DraftPartition each : draft.partitions) {
            each.mayMove &= isCommand || !layout.refusesWritesWhileMoving(each.source);
        }
    }

    /// A planner for something that an operator has asked for. It also moves partitions that refuse writes meanwhile.
    ///
    /// @param traffic the bytes per second that are written to a partition
    public static Planner forCommand(
            ClusterLayout layout, BalancePolicy policy, ToLongFunction<TopicPartition> traffic) {
        return new Planner(layout, policy, traffic, true);
    }

    /// A planner for the automatic balancer, which never makes a partition refuse writes, and leaves a margin on disks.
    public static Planner forBalancer(
            ClusterLayout layout, BalancePolicy policy, ToLongFunction<TopicPartition> traffic) {
        return new Planner(layout, policy, traffic, false);
    }

    /// Keeps all goals away from these partitions.
    public Planner without(Collection<TopicPartition> partitions) {
        for (TopicPartition each : partitions) if (draft.partition(each) instanceof DraftPartition it) it.fix();
        return this;
    }

    /// Names the brokers that partitions have left lately. The relief of a disk brings a partition back to one of them,
    /// or changes its directory there again, only if that disk is nearly full.
    public Planner remembering(Map<TopicPartition, Set<Integer>> left) {
        left.forEach((name, brokers) -> {
            if (draft.partition(name) instanceof DraftPartition it) it.left = brokers;
        });
        return this;
    }

    /// Counts bytes as free that brokers have given away, but may not have deleted yet.
    public Planner expectingFree(Map<Integer, Long> bytesByBroker) {
        bytesByBroker.forEach((id, bytes) -> {
            DraftBroker broker = draft.broker(id);
            for (int i = 0; broker != null && i < broker.diskCount(); i++) broker.leaving[i] += bytes;
        });
        return this;
    }

    /// Moves leadership away from replicas whose disk is full.
    public Planner handOver() {
        new DiskRelief(draft).handOver();
        return this;
    }

    /// Replaces the replicas on lost brokers, and those in the failed log directories of running brokers.
    public Planner restore(Set<Integer> lost, Set<Integer> withFailedDisks) {
        if (lost.isEmpty() && withFailedDisks.isEmpty()) return this;
        new ReplicaRepair(draft).replace((partition, broker) -> lost.contains(broker.id)
                || withFailedDisks.contains(broker.id) && partition.source.offline().contains(broker.id),
                MoveReason.LOST_REPLICA);
        return this;
    }

    /// Raises the replication factor of partitions that have fewer replicas, as far as there are brokers.
    public Planner raiseTo(int replicas) {
        new ReplicaRepair(draft).raiseTo(replicas, _ -> true);
        return this;
    }

    /// Gives these topics the replicas that they would get as new ones, unless an operator has pinned them.
    public Planner grow(Set<String> topics) {
        if (topics.isEmpty()) return this;
        new ReplicaRepair(draft).raiseTo(SafeReplication.REPLICAS,
                each -> topics.contains(each.source.name().topic()) && !each.topic.isPinned());
        return this;
    }

    /// Takes all replicas off a broker, which need not be running. A replica that no other broker can take stays, and
    /// becomes the last choice for leader.
    public Planner drain(int id) {
        DraftBroker drained = draft.broker(id);
        if (drained == null) return this;
        drained.takesReplicas = false;
        new ReplicaRepair(draft).replace((_, broker) -> broker == drained, MoveReason.DRAIN);
        return this;
    }

    /// Like [#drain], but a replica that no other broker can take goes to a broker that was drained earlier. Operators
    /// drain one broker after the other for maintenance, and expect each of them to be empty afterwards.
    public Planner drainAtAllCosts(int id) {
        drain(id);
        if (draft.obstacles.remove(Obstacle.NO_BROKER) == null) return this;
        draft.useDrainedBrokers();
        return drain(id);
    }

    /// Puts one partition on these brokers, which must exist, whatever the goals would say.
    public Planner place(TopicPartition name, List<Integer> brokers) {
        DraftPartition partition = draft.partition(name);
        assert partition != null && !brokers.isEmpty() : name;
        if (partition.source.leader() < 0) draft.blocked(partition, Obstacle.NO_LEADER);
        else if (partition.isFixed) draft.blocked(partition, Obstacle.REASSIGNING);
        else {
            draft.place(partition, brokers);
            partition.changedFor(MoveReason.BY_HAND);
            partition.fix();
        }
        return this;
    }

    /// Repairs the spread over racks. While only some brokers have a rack, the racks of the others are not known, and
    /// nothing moves.
    public Planner spreadOverRacks() {
        if (draft.takers().stream().allMatch(each -> each.source.rack() != null)) {
            new ReplicaRepair(draft).spreadOverRacks();
        }
        return this;
    }

    public Planner relieveDisks() {
        new DiskRelief(draft).relieve(isCommand);
        return this;
    }

    /// Evens out replicas, bytes, traffic and leaders. The place of light partitions does not depend on that of heavy
    /// ones, and neither depends on the leaders, so a second plan does not undo the first.
    public Planner even() {
        double use = isCommand ? draft.policy.diskLimit() : draft.policy.diskComfort();
        CountBalancing.replicas(draft, use);
        new LoadBalancing(draft, use).run();
        CountBalancing.leaders(draft);
        return this;
    }

    /// Plans as `moldau balance` does: spreads replicas over racks, relieves disks above their limit, and balances
    /// load.
    public Planner balance() {
        for (DraftPartition each : draft.partitions) {
            if (each.source.leader() < 0) draft.blocked(each, Obstacle.NO_LEADER);
            else if (each.isFixed) draft.blocked(each, Obstacle.REASSIGNING);
        }
        return spreadOverRacks().relieveDisks().even();
    }

    /// Checks a move of an earlier plan against the cluster as it is now. If the move is still safe, its disk space
    /// is reserved.
    public boolean admit(PlannedMove move) {
        DraftPartition partition = draft.partition(move.partition());
        if (partition == null || partition.isFixed || partition.source.leader() < 0
                || !partition.source.replicas().equals(move.from())) {
            return false;
        }
        if (move.inside() != null) return admitInside(partition, move.inside());
        if (move.reason().balancesLoad() && !partition.mayChangeLeader) return false;
        double use = switch (move.reason()) {
            case BY_HAND -> Double.MAX_VALUE;
            case LOST_REPLICA, DRAIN -> draft.policy.diskCeiling();
            default -> draft.policy.diskLimit();
        };
        for (int id : move.to()) if (draft.broker(id) == null) return false;
        if (move.reason() == MoveReason.DRAIN) draft.useDrainedBrokers();
        for (int id : move.adding()) {
            DraftBroker target = draft.broker(id);
            boolean isWelcome = move.reason() == MoveReason.BY_HAND ? !target.source.isAway()
                    : draft.accepts(target, partition, use);
            if (!isWelcome) return false;
        }
        draft.place(partition, move.to());
        partition.fix();
        return true;
    }

    /// The log directories in which [#admit] has reserved space for the new replicas of a move, by broker. Brokers
    /// with a single directory are left out.
    public Map<Integer, String> directories(PlannedMove move) {
        DraftPartition partition = draft.partition(move.partition());
        var directories = new TreeMap<Integer, String>();
        for (int id : move.adding()) {
            DraftBroker broker = draft.broker(id);
            int disk = partition.disks[partition.slotOf(broker)];
            if (broker.diskCount() > 1 && broker.isUsable(disk)) directories.put(id, broker.disk(disk).path());
        }
        return directories;
    }

    private boolean admitInside(DraftPartition partition, PlannedMove.Inside inside) {
        DraftBroker broker = draft.broker(inside.broker());
        for (int disk = 0; disk < broker.diskCount(); disk++) {
            if (!broker.disk(disk).path().equals(inside.directory()) || !broker.isUsable(disk)) continue;
            if (broker.peakUse(disk, partition.bytes) > draft.policy.diskLimit()) return false;
            draft.changeDisk(partition, partition.slotOf(broker), disk);
            return true;
        }
        return false;
    }

    public BalancePlan plan() {
        var moves = new ArrayList<PlannedMove>();
        var fewerRacks = new ArrayList<TopicPartition>();
        for (DraftPartition each : draft.partitions) {
            if (each.reason == null) continue;
            List<Integer> from = each.source.replicas();
            List<Integer> to = each.brokerIds();
            if (to.equals(from) && each.inside == null && each.reason != MoveReason.FULL_LEADER) continue;
            boolean onlyLeads = each.reason.balancesLoad() && from.containsAll(to);
            moves.add(new PlannedMove(each.source.name(), from, to, onlyLeads ? MoveReason.LEADERS : each.reason,
                    each.source.bytes(), each.inside));
            if (runningRacks(to) < runningRacks(from)) fewerRacks.add(each.source.name());
        }
        // Leader changes come first: they copy nothing, and take load off a broker at once.
        moves.sort(Comparator.comparing((PlannedMove each) -> each.copies() > 0).thenComparing(PlannedMove::reason));
        var loads = new ArrayList<BalancePlan.Load>();
        for (DraftBroker each : draft.brokers) {
            if (!each.source.isAway()) loads.add(new BalancePlan.Load(each.id, before.get(each.index), each.share()));
        }
        var obstacles = new EnumMap<Obstacle, List<TopicPartition>>(Obstacle.class);
        draft.obstacles.forEach((obstacle, partitions) -> obstacles.put(obstacle, List.copyOf(partitions)));
        return new BalancePlan(moves, loads, obstacles, fewerRacks);
    }

    private int runningRacks(List<Integer> brokers) {
        var racks = new ArrayList<Integer>(brokers.size());
        for (int id : brokers) {
            DraftBroker broker = draft.broker(id);
            if (!broker.source.isAway() && !racks.contains(broker.rack)) racks.add(broker.rack);
        }
        return racks.size();
    }
}
