package moldau.trials.simulation;

import java.util.List;
import java.util.Map;
import moldau.base.sim.Chance;
import moldau.broker.partition.Partition;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigResource;
import moldau.state.cluster.TopicImage;
import moldau.wire.Errors;
import moldau.wire.message.AlterPartitionReassignmentsRequest;
import moldau.wire.message.AlterPartitionReassignmentsResponse;
import moldau.wire.message.CreateTopicsRequest;

/// A new replica that catches up under a replication throttle, where one batch is worth many windows of that throttle.
/// A batch passes whole, but then the replica has to wait for all of it (I94). When the faults have ended the throttle
/// is lifted, and the replica must catch up.
final class ThrottledReplica implements FocusScenario {
    private static final int WINDOW_SECONDS = 2;
    static final Map<String, String> SETTINGS = Map.of(
            "replication.quota.window.num", "" + WINDOW_SECONDS, "replication.quota.window.size.seconds", "1");
    private static final String TOPIC = "bulky";
    /// Each record is a batch of its own.
    private static final int RECORD_BYTES = 8000;
    private static final int RECORDS = 12;
    /// One batch may have been under way when the measurement began, and one is paid off afterwards.
    private static final int BATCHES_IN_ADVANCE = 2;

    private final Stage stage;
    private final Cluster cluster;
    private final ReplicaLedger replicas;
    private final RetryingAdmin admin;
    private final TopicWriter writer;
    private final List<Integer> brokers;
    /// `leader` or `follower`, as in the names of the settings.
    private final String side;
    private final int bytesPerSecond;
    /// Null until the replica has been seen.
    private Mark mark;
    private boolean isQuiet;
    private boolean isLifted;

    /// Where a measurement began. A broker that restarts or begins to lead knows of no debt, so a new one begins then.
    private record Mark(int lives, int leaderEpoch, long nanos, long offset) {}

    ThrottledReplica(Stage stage, Cluster cluster, ReplicaLedger replicas) {
        this.stage = stage;
        this.cluster = cluster;
        this.replicas = replicas;
        this.admin = new RetryingAdmin(stage, cluster, "throttler");
        this.writer = new TopicWriter(stage, TOPIC, RECORD_BYTES);
        this.brokers = cluster.brokers().stream().map(Machine::id).toList();
        var chance = new Chance(stage.plan().seed(), "throttle", 0);
        this.side = chance.below(2) == 0 ? "leader" : "follower";
        this.bytesPerSecond = 10 << chance.below(9);
    }

    @Override
    public void start() {
        admin.start();
        admin.create(CreateTopicsRequest.Topic.DEFAULT.withName(TOPIC).withNumPartitions(-1)
                .withReplicationFactor((short) -1)
                .withAssignments(List.of(new CreateTopicsRequest.Assignment(0, brokers.subList(0, 2))))
                .withConfigs(List.of(new CreateTopicsRequest.Config(side + ".replication.throttled.replicas", "*"),
                        new CreateTopicsRequest.Config("min.insync.replicas", "" + stage.inSyncLeast(TOPIC)))),
                () -> writer.start(() -> {
                    for (int i = 0; i < RECORDS; i++) writer.send(0, null, RECORD_BYTES, List.of());
                    return false;
                }));
        addReplicaWhenWritten();
    }

    private void addReplicaWhenWritten() {
        if (!writer.isDone()) {
            admin.later(this::addReplicaWhenWritten);
            return;
        }
        var request = AlterPartitionReassignmentsRequest.DEFAULT.withTopics(List.of(
                new AlterPartitionReassignmentsRequest.Topic(TOPIC, List.of(
                        new AlterPartitionReassignmentsRequest.Partition(0, brokers)))));
        limit(bytesPerSecond, () -> admin.insist(request, AlterPartitionReassignmentsResponse.class,
                answer -> answer.errorCode() == Errors.NONE
                        && answer.responses().getFirst().partitions().getFirst().errorCode() == Errors.NONE,
                this::liftWhenQuiet));
    }

    private void liftWhenQuiet() {
        if (isQuiet) limit(Integer.MAX_VALUE, () -> isLifted = true);
        else admin.later(this::liftWhenQuiet);
    }

    private void limit(int rate, Runnable next) {
        admin.configure(ConfigResource.BROKER, "", Map.of(side + ".replication.throttled.rate", "" + rate), next);
    }

    @Override
    public void look() {
        ClusterImage image = cluster.image();
        TopicImage topic = image == null ? null : image.topic(TOPIC);
        if (topic == null || isQuiet) return;
        Machine follower = cluster.machine(brokers.getLast());
        Partition copy = replicas.held(follower.host(), new LogId(topic.id(), 0));
        if (copy == null || !follower.isReady()) return;
        var now = new Mark(cluster.lives(), copy.knownEpoch(), stage.universe().nowNanos(), copy.log().endOffset());
        if (mark == null || mark.lives != now.lives || mark.leaderEpoch != now.leaderEpoch) mark = now;
        double seconds = (now.nanos - mark.nanos) / 1e9;
        long bytes = (now.offset - mark.offset) * RECORD_BYTES;
        if (now.offset > 0 && now.offset < RECORDS) stage.reached().saw("a replica waited for its throttle");
        stage.verdict().check(bytes <= BATCHES_IN_ADVANCE * RECORD_BYTES + bytesPerSecond * (seconds + WINDOW_SECONDS),
                "I94", follower + " has copied " + bytes + " bytes of " + copy + " in " + Math.round(seconds)
                + " s, under a " + side + " throttle of " + bytesPerSecond + " bytes a second");
    }

    @Override
    public void quiet() {
        isQuiet = true;
    }

    @Override
    public String whatIsMissing() {
        ClusterImage image = cluster.image();
        boolean hasCaughtUp = isLifted && image != null && image.topic(TOPIC).partition(0).isr().has(brokers.getLast());
        return hasCaughtUp ? "" : "I94: the new replica of " + TOPIC + " has not caught up without its throttle";
    }
}
