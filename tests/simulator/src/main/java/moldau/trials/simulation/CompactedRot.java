package moldau.trials.simulation;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import moldau.base.sim.Chance;
import moldau.broker.partition.Partition;
import moldau.client.TopicPartition;
import moldau.state.cluster.ClusterImage;

/// Lets bytes [Rot] in a segment that has been compacted. The other replicas compact at their own pace, so they often
/// have other bytes there, and the whole replica must be copied again (I11).
final class CompactedRot {
    private static final long LOOK_NANOS = 200_000_000L;
    private static final Set<String> TOPICS = Set.of(Tended.NAME, Accounts.NAME);

    private final Stage stage;
    private final Cluster cluster;
    private final ReplicaLedger replicas;
    private final Budget budget;
    private final Aftermath aftermath;
    /// Each replica rots once, because a broker takes one offline that fails again and again.
    private final Set<DamagedReplica> damaged = new HashSet<>();
    /// Null while none awaits its repair.
    private DamagedReplica rotten;

    CompactedRot(Stage stage, Cluster cluster, ReplicaLedger replicas, Budget budget, Aftermath aftermath) {
        this.stage = stage;
        this.cluster = cluster;
        this.replicas = replicas;
        this.budget = budget;
        this.aftermath = aftermath;
    }

    /// @return false if the machine has no such segment, or the budget does not allow it
    boolean happen(Fault fault, Machine machine) {
        if (rotten != null || !machine.isReady() || !budget.comparesLogs()) return false;
        List<Partition> compacted = replicas.heldBy(machine).stream().filter(each ->
                TOPICS.contains(each.name().topic()) && each.log().cleanEnd() > each.log().startOffset()).toList();
        if (compacted.isEmpty()) return false;
        var chance = new Chance(stage.plan().seed(), "rot", fault.number());
        Partition held = compacted.get(chance.below(compacted.size()));
        var replica = new DamagedReplica(
                machine, new TopicPartition(held.name().topic(), held.name().partition()), held.topicId());
        Rot rot = machine.look(() -> draw(replica, held.log().cleanEnd(), chance));
        if (rot == null || damaged.contains(replica) || !budget.mayRot(machine)) return false;
        rot.happen(stage.universe().nowNanos());
        stage.says(rot.toString());
        damaged.add(replica);
        rotten = replica;
        awaitRepair();
        return true;
    }

    private static Rot draw(DamagedReplica replica, long cleanEnd, Chance chance) {
        Machine.Home home = replica.home();
        List<Long> all = Copy.segmentBases(home.disk(), home.directory());
        List<Long> bases = all.stream().filter(each -> each < Math.min(cleanEnd, all.getLast())).toList();
        if (bases.isEmpty()) return null;
        String name = "%020d.log".formatted(bases.get(chance.below(bases.size())));
        return Rot.inSegment(replica.machine(), home.disk(), home.directory().child(name), cleanEnd, chance);
    }

    private void awaitRepair() {
        aftermath.later(LOOK_NANOS, () -> {
            if (!rotten.isRepaired()) {
                awaitRepair();
                return;
            }
            stage.reached().saw("rot in a compacted segment is gone");
            budget.mended(rotten.machine());
            rotten = null;
        });
    }

    /// Empty if all is repaired. Nobody repairs the log that is kept of a deleted topic.
    String whatIsRotten() {
        return damaged.stream().filter(each -> !isDeleted(each) && !each.isRepaired())
                .map(each -> each + " is still corrupt").sorted().findFirst().orElse("");
    }

    private boolean isDeleted(DamagedReplica replica) {
        return cluster.image() instanceof ClusterImage image && image.topic(replica.topicId()) == null;
    }
}
