package moldau.trials.simulation;

import moldau.client.TopicPartition;
import moldau.state.cluster.ClusterImage;
import moldau.wire.message.UnregisterBrokerRequest;

/// An operator gives a broker up and unregisters it, although it may be an eligible leader replica or the last leader.
/// It stays away, also after the other faults have ended, until every partition has a leader without it (I120). Then it
/// returns with its disk.
final class Unregistration {
    private static final long SECOND = 1_000_000_000L;
    private static final long LOOK_NANOS = SECOND / 2;
    /// After healing. It is far more than the others need to start.
    private static final long ELECTED_WITHIN_NANOS = 30 * SECOND;
    /// After healing. A fault can be drawn to last a minute, which would leave no time for the elections.
    private static final long UNREGISTERED_WITHIN_NANOS = 5 * SECOND;

    private final Stage stage;
    private final Cluster cluster;
    private final Budget budget;
    private final Aftermath aftermath;
    /// Null until it is needed, because a further host would change the seeds of other shapes.
    private RetryingAdmin admin;
    /// Null while nobody stays away.
    private Machine absent;

    Unregistration(Stage stage, Cluster cluster, Budget budget, Aftermath aftermath) {
        this.stage = stage;
        this.cluster = cluster;
        this.budget = budget;
        this.aftermath = aftermath;
    }

    /// The cluster goes on as if the broker's disk were lost, so the budget must allow that.
    ///
    /// @return false if it does not
    boolean happen(Fault fault, Machine machine) {
        if (absent != null || !budget.mayLoseDisk(machine)) return false;
        if (admin == null) {
            admin = new RetryingAdmin(stage, cluster, "registrar");
            admin.start();
        }
        absent = machine;
        machine.stayAway();
        budget.underWay(machine);
        long latestNanos = aftermath.untilHealedNanos() + UNREGISTERED_WITHIN_NANOS;
        stage.universe().after(Math.min(fault.lastsNanos(), latestNanos), this::look);
        return true;
    }

    private void look() {
        ClusterImage image = cluster.image();
        if (image != null && image.broker(absent.id()) != null) {
            admin.ask(cluster.controllerEndpoint(), new UnregisterBrokerRequest(absent.id()));
        } else if (image != null && haveLeaders(image)) {
            stage.reached().saw("all partitions were led without an unregistered broker");
            absent.comeBack();
            budget.over(absent);
            absent = null;
            return;
        }
        stage.verdict().check(-aftermath.untilHealedNanos() < ELECTED_WITHIN_NANOS, "I120",
                "a partition has no leader while " + absent + " is unregistered");
        stage.universe().after(LOOK_NANOS, this::look);
    }

    private boolean haveLeaders(ClusterImage image) {
        for (TopicPartition each : stage.partitions()) {
            var topic = image.topic(each.topic());
            if (topic != null && !topic.partition(each.partition()).hasLeader()) return false;
        }
        return true;
    }
}
