package moldau.broker.controller;

import moldau.base.metrics.Counter;
import moldau.base.metrics.Metric;
import moldau.base.metrics.Readings;
import moldau.state.cluster.ClusterDelta;
import moldau.state.cluster.PartitionImage;

/// Counts leaders who were elected although they were not in sync, as the metadata shows them. Written on
/// the controller's loop, read by anybody.
public final class ElectionMeters {
    private static final String CONTROLLER = "kafka.controller";
    private static final Metric UNCLEAN = Metric.meter(CONTROLLER, "ControllerStats", "UncleanLeaderElectionsPerSec",
            "Unclean leader elections, in which the new leader may lack committed records");
    private static final Metric ELIGIBLE = Metric.meter(
            CONTROLLER, "ControllerStats", "ElectionFromEligibleLeaderReplicasPerSec",
            "Elections of an eligible leader replica, which is outside the ISR but has all committed records");

    private final Counter unclean = new Counter();
    private final Counter eligible = new Counter();

    void saw(ClusterDelta delta) {
        delta.eachPartition((_, _, before, after) -> {
            if (before != null && after != null) saw(before, after);
        });
    }

    private void saw(PartitionImage before, PartitionImage after) {
        boolean isElected = after.hasLeader() && after.leader() != before.leader();
        if (!isElected || before.isr().has(after.leader())) return;
        if (before.elr().has(after.leader())) eligible.one();
        // A reassignment makes a new replica leader only once it is in sync.
        else if (!after.isr().equals(before.isr()) && after.leaderRecoveryState() == PartitionImage.RECOVERING) {
            unclean.one();
        }
    }

    public void tell(Readings to) {
        to.count(UNCLEAN, unclean.count());
        to.count(ELIGIBLE, eligible.count());
    }
}
