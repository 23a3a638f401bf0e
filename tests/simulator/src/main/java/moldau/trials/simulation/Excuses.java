package moldau.trials.simulation;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.Directories;
import moldau.state.cluster.PartitionImage;

/// Which replicas may lack committed records although the metadata calls them complete.
///
/// A broker that the [Budget] has let forget something is excused, because the controller cannot know of the loss at
/// once. The excuse of a replica ends when it enters the ISR after the controller has learned of the loss: from the
/// registration of a later process, or from the report that the replica's directory is lost.
///
/// A registration after a clean stop says nothing of lost files, and a broker does not wait for all its logs before it
/// is unfenced. So an eligible replica can be elected before its loss is reported. It resigns without having led.
final class Excuses {
    private final Cluster cluster;
    private final Supplier<Budget> budget;
    /// For each replica, the latest of its machine's [Machine#losses] of which the controller has had a report.
    private final Map<Replica, Integer> reported = new HashMap<>();
    /// For each replica, the latest of those losses after which it has entered the ISR.
    private final Map<Replica, Integer> overcome = new HashMap<>();

    private record Replica(int broker, LogId log) {}

    Excuses(Cluster cluster, Supplier<Budget> budget) {
        this.cluster = cluster;
        this.budget = budget;
    }

    /// Whether the replica may lack anything.
    boolean covers(int broker, LogId log) {
        if (!budget.get().isForgetful(broker)) return false;
        Machine machine = cluster.machine(broker);
        return budget.get().isRotten(machine) || machine.isFailingSync()
                || !isUpToDate(overcome, new Replica(broker, log));
    }

    /// Whether the replica may lack a closed segment. It fetches that from the others while it is in sync.
    boolean coversGap(int broker) {
        return budget.get().isForgetful(broker);
    }

    /// Called with each new state of a partition, before that is judged.
    void changed(ClusterImage image, LogId log, PartitionImage before, PartitionImage after) {
        for (int broker : after.replicas().toArray()) {
            if (broker > cluster.machines().size() || cluster.machine(broker).losses() == 0) continue;
            Machine machine = cluster.machine(broker);
            var replica = new Replica(broker, log);
            // An earlier report says nothing of files that were deleted after the broker had opened the log again.
            boolean isOldReport = machine.hasLostFiles() && Directories.LOST.equals(before.directory(broker));
            if (Directories.LOST.equals(after.directory(broker)) && !isOldReport) {
                reported.put(replica, machine.losses());
            }
            boolean enters = after.isr().has(broker) && !before.isr().has(broker);
            boolean isElectedUnseen = machine.hasLostFiles() && before.elr().has(broker) && after.leader() == broker;
            boolean isKnown =
                    isUpToDate(reported, replica) || machine.hasRegisteredSinceLoss(image) && !isElectedUnseen;
            if (enters && isKnown) overcome.put(replica, machine.losses());
        }
    }

    private boolean isUpToDate(Map<Replica, Integer> losses, Replica replica) {
        return losses.getOrDefault(replica, -1) == cluster.machine(replica.broker).losses();
    }
}
