package moldau.trials.simulation;

import java.util.ArrayList;
import java.util.List;
import moldau.client.TopicPartition;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.PartitionImage;

/// Writes to every partition ten times a second, and checks that hiccups change neither the active controller, nor a
/// leader, nor an ISR (I98).
final class SteadyLeaders implements FocusScenario {
    /// By then the cluster and its topic have come up.
    private static final long STEADY_NANOS = FailoverProfile.WARM_NANOS * 2 / 3;

    private final Stage stage;
    private final Cluster cluster;
    private final TopicWriter writer;
    /// Null until the cluster is steady.
    private List<String> first;
    private boolean isQuiet;

    SteadyLeaders(Stage stage, Cluster cluster) {
        this.stage = stage;
        this.cluster = cluster;
        this.writer = new TopicWriter(stage, Stage.topic(0), 1024);
    }

    @Override
    public void start() {
        stage.universe().after(STEADY_NANOS, () -> writer.start(this::write));
    }

    private boolean write() {
        for (TopicPartition each : stage.partitions()) writer.send(each.partition(), null, 0, List.of());
        return !isQuiet;
    }

    @Override
    public void look() {
        ClusterImage image = cluster.image();
        if (image == null || stage.universe().nowNanos() < STEADY_NANOS) return;
        List<String> now = leaders(stage, cluster, image);
        if (first == null) first = now;
        if (!now.equals(first)) stage.verdict().broken("I98", "under jitter " + first + " became " + now);
    }

    /// The epochs also show a change that was undone between two looks.
    static List<String> leaders(Stage stage, Cluster cluster, ClusterImage image) {
        var all = new ArrayList<String>();
        all.add("controller " + cluster.president() + " in epoch " + cluster.president().leadsQuorumIn());
        for (TopicPartition each : stage.partitions()) {
            PartitionImage it = image.topic(each.topic()).partition(each.partition());
            all.add(each + " on " + it.leader() + " with " + it.isr() + " in epoch " + it.partitionEpoch());
        }
        return all;
    }

    @Override
    public void quiet() {
        isQuiet = true;
    }

    @Override
    public String whatIsMissing() {
        return writer.isDone() ? "" : "the steady writer has not heard of all it sent";
    }
}
