package moldau.trials.simulation;

import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import moldau.base.Path;
import moldau.base.sim.SimWorld;
import moldau.broker.partition.Partition;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.TopicImage;

/// A broker that was started without the settings of its object store (F92). It must report each replica whose older
/// records it cannot read, and retention must go on deleting from its disk (I93). It gets its store back only when
/// the records that [Migration#EXPIRING] had at the beginning have left that disk.
final class StorelessBroker implements Disguise {
    static final Map<String, String> SETTINGS = Map.of("remote.log.storage.system.enable", "false");

    private final Stage stage;
    private final Machine machine;
    /// By partition of the expiring topic, the committed end when the store went.
    private final long[] ends = new long[Migration.PARTITIONS];
    /// The replicas of the life that has opened one last.
    private final Set<Partition> held = new LinkedHashSet<>();
    private SimWorld life;

    StorelessBroker(Stage stage, Machine machine, ReplicaLedger replicas, ClusterImage image) {
        this.stage = stage;
        this.machine = machine;
        TopicImage topic = image.topic(Migration.EXPIRING);
        if (topic != null) Arrays.setAll(ends, index -> replicas.committedEnd(new LogId(topic.id(), index)));
    }

    @Override
    public Map<String, String> settings() {
        return SETTINGS;
    }

    /// Notes a replica of the life that runs now.
    void holds(Partition partition) {
        if (life != machine.host().life()) held.clear();
        life = machine.host().life();
        held.add(partition);
    }

    private boolean isServing() {
        return machine.isReady() && life == machine.host().life();
    }

    void checkHealth() {
        if (!isServing()) return;
        List<String> reported = machine.node().partitionsWithoutStore();
        for (Partition each : held) {
            if (each.isGone() || each.log().earliestOffset() >= each.log().startOffset()) continue;
            stage.reached().saw("a broker lacked the store of its records");
            stage.verdict().check(reported.contains(each.toString()), "I93", machine + " has no object store and cannot"
                    + " read " + each + " before offset " + each.log().startOffset() + ", but does not report that");
        }
    }

    /// Names a segment that retention has yet to delete; empty if there is none.
    String whatIsMissing() {
        if (!isServing()) return machine + " does not serve without its object store";
        for (Partition each : held) {
            if (!each.name().topic().equals(Migration.EXPIRING)) continue;
            List<Long> bases = Copy.segmentBases(machine.disk(), new Path(each.toString()));
            long committed = Math.min(ends[each.name().partition()], each.log().highWatermark());
            if (bases.size() > 1 && bases.get(1) <= committed) {
                return "I93: " + machine + " has no object store, and keeps the expired segment " + bases.getFirst()
                        + " of " + each;
            }
        }
        return "";
    }
}
