package moldau.trials.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import moldau.base.sim.Chance;
import moldau.base.sim.SimHost;
import moldau.broker.partition.Partition;
import moldau.client.Received;
import moldau.client.TopicPartition;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigResource;
import moldau.wire.message.CreateTopicsRequest;

/// A cluster with tiered topics, whose nodes run as Apache Kafka ([ApacheStandIn]) or without their object store
/// ([StorelessBroker]) for a while, one at a time.
///
/// Nothing is ever deleted from the topic `history`. So its start offset never rises on one of our brokers (I67), and
/// in the end all of its records are read (I19). The topic `expiring` keeps its records for a few seconds.
final class Migration implements FocusScenario {
    static final String HISTORY = "history";
    static final String EXPIRING = "expiring";
    /// Each broker is the preferred leader of one partition.
    static final int PARTITIONS = 3;
    private static final int VALUE_BYTES = 300;
    private static final int BATCH_BYTES = 512;
    private static final long SECOND = 1_000_000_000L;

    private final Stage stage;
    private final Cluster cluster;
    private final ReplicaLedger replicas;
    private final RemoteStorage storage;
    private final RetryingAdmin admin;
    private final Chance chance;
    private final TopicWriter history;
    private final TopicWriter expiring;
    private final TopicReader reader;
    /// The numbers of the records of the history that have not been read yet.
    private final TreeSet<Long> unread = new TreeSet<>();
    /// The machine that runs as something else, or is about to; null if all run as usual.
    private Machine disguised;
    private Disguise disguise = Disguise.NONE;
    private long disguisedUntilNanos;
    private boolean isQuiet;
    private boolean isReading;

    Migration(Stage stage, Cluster cluster, ReplicaLedger replicas) {
        this.stage = stage;
        this.cluster = cluster;
        this.replicas = replicas;
        this.storage = new RemoteStorage(stage, cluster, replicas);
        this.admin = new RetryingAdmin(stage, cluster, "migration");
        this.chance = new Chance(stage.plan().seed(), "migration", 0);
        this.history = new TopicWriter(stage, HISTORY, BATCH_BYTES);
        this.expiring = new TopicWriter(stage, EXPIRING, BATCH_BYTES);
        this.reader = new TopicReader(stage, HISTORY, PARTITIONS, this::read);
    }

    @Override
    public void start() {
        admin.start();
        String policy = chance.below(2) == 0 ? "compact" : "delete";
        admin.create(topic(HISTORY, "cleanup.policy", policy), () -> history.start(() -> {
            // Each record has a key of its own, so compaction keeps them all.
            String key = "k" + unread.size();
            if (!isQuiet) unread.add(history.send(chance.below(PARTITIONS), key, VALUE_BYTES, List.of()));
            return !isQuiet;
        }));
        admin.create(topic(EXPIRING, "retention.ms", "4000"), () -> expiring.start(() -> {
            if (!isQuiet) expiring.send(chance.below(PARTITIONS), null, VALUE_BYTES, List.of());
            return !isQuiet;
        }));
        admin.configure(ConfigResource.GROUP, JobQueue.GROUP, Map.of("moldau.share.order.by.key", "true"), () -> { });
    }

    private CreateTopicsRequest.Topic topic(String name, String key, String value) {
        var configs = new ArrayList<>(RemoteStorage.topicConfigs(chance));
        configs.add(new CreateTopicsRequest.Config("moldau.durability", "fsync"));
        configs.add(new CreateTopicsRequest.Config(key, value));
        return Everything.topic(stage, name, PARTITIONS, configs);
    }

    @Override
    public boolean happen(Fault fault, Aftermath aftermath) {
        if (fault.kind() == FaultKind.STALL_STORE) {
            storage.happen(fault, aftermath);
            return true;
        }
        if (disguised != null || cluster.image() == null) return false;
        boolean isApache = fault.kind() == FaultKind.RUN_APACHE;
        List<Machine> candidates = isApache ? cluster.machines() : cluster.brokers();
        disguised = candidates.get(fault.victim() % candidates.size());
        disguise = isApache ? new ApacheStandIn(stage, disguised)
                : new StorelessBroker(stage, disguised, replicas, cluster.image());
        disguisedUntilNanos = stage.universe().nowNanos() + (1 + fault.other() % 4) * SECOND;
        disguised.restartAs(disguise, chance.below(2) == 0);
        return true;
    }

    @Override
    public void saw(String what, Object subject, long a, long b) {
        if (!(subject instanceof Partition partition)) return;
        SimHost host = stage.universe().acting();
        Disguise worn = disguised != null && host == disguised.host() ? disguised.disguise() : Disguise.NONE;
        if (worn instanceof StorelessBroker broker) broker.holds(partition);
        if (!partition.name().topic().equals(HISTORY)) return;
        if (!(worn instanceof ApacheStandIn)) stage.starts().look(host, partition, _ -> 0);
        else if (partition.isLeader() && partition.log().earliestOffset() > 0) {
            stage.reached().saw("Apache Kafka led and announced the start of its disk");
        }
    }

    @Override
    public void look() {
        stage.starts().look(_ -> 0);
        if (disguised != null) lookAtDisguise();
        if (isReading || disguised != null || !history.isDone()) return;
        isReading = true;
        reader.start();
    }

    private void lookAtDisguise() {
        if (disguised.disguise() != disguise) return;
        if (disguise == Disguise.NONE) {
            disguised = null;
            return;
        }
        boolean isOver = isQuiet || stage.universe().nowNanos() >= disguisedUntilNanos;
        if (disguise instanceof StorelessBroker broker) {
            broker.checkHealth();
            isOver &= broker.whatIsMissing().isEmpty();
        }
        if (!isOver) return;
        disguise = Disguise.NONE;
        disguised.restartAs(disguise, chance.below(2) == 0);
    }

    private void read(Received record) {
        var partition = new TopicPartition(HISTORY, record.partition());
        stage.canon().seen(partition, record.offset(), Tag.record(record), "the reader of the history");
        unread.remove(Tag.record(record));
    }

    @Override
    public void quiet() {
        isQuiet = true;
        storage.heal();
    }

    @Override
    public String whatIsMissing() {
        if (disguise instanceof StorelessBroker broker && !broker.whatIsMissing().isEmpty()) {
            return broker.whatIsMissing();
        }
        if (disguised != null) return disguised + " does not run as usual again";
        if (!history.isDone() || !expiring.isDone()) return "I71: a tiered topic does not take its records";
        if (!unread.isEmpty()) return "I19: record " + unread.first() + " of " + HISTORY + " cannot be read";
        ClusterImage image = cluster.image();
        return image == null ? "nobody leads the quorum" : storage.whatIsMissing(image);
    }
}
