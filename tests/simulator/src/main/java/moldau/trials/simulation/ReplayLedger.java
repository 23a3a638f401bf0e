package moldau.trials.simulation;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import moldau.base.Path;
import moldau.base.Witness;
import moldau.base.sim.Chance;
import moldau.base.sim.ReplayComparison;
import moldau.base.sim.SimWorld;
import moldau.broker.coordinator.CoordinatorTopics;
import moldau.broker.coordinator.ObservedCoordinator;
import moldau.broker.partition.Partition;
import moldau.broker.share.ObservedShare;
import moldau.broker.tier.ObservedCatalog;
import moldau.log.Log;
import moldau.state.Runtime;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.Controller;
import moldau.state.cluster.Features;
import moldau.state.share.QueueMemory;
import moldau.state.share.ShareCoordinator;
import moldau.state.share.SharePartition;
import moldau.state.share.ShareStateRequest;
import moldau.state.share.ShareStateResult;
import moldau.trials.wild.WildCluster;
import moldau.wire.batch.Batch;

/// A replay equals the live state (I57). At random moments, one state machine of each kind is built afresh from the
/// files of its log, and compared with the live one by [ReplayComparison].
final class ReplayLedger implements Witness {
    private static final long PAUSE_NANOS_MAX = 6_000_000_000L;
    /// Large logs are replayed less often, so that the check costs about the same in every run.
    private static final long PAUSE_NANOS_PER_BYTE = 4_000;
    private static final String QUEUE = "a queue";
    private static final Path METADATA = Path.ROOT.child("__cluster_metadata-0");
    /// With `transaction.version` 0, Kafka's records have no field for the id whose epochs a producer has used up.
    private static final Pattern LOST_IN_OLD_RECORDS =
            Pattern.compile("previousProducerId is \\d+, but after a replay -1");

    private final Stage stage;
    private final Cluster cluster;
    private final ReplicaLedger replicas;
    private final Chance chance;
    /// By kind, and then by what tells the state machines of that kind apart.
    private final Map<String, Map<Object, Watched>> watched = new TreeMap<>();
    private final Map<LogId, Long> coordinatorEpochs = new HashMap<>();
    private long nextNanos;
    private boolean hasOldTransactionRecords;

    /// What a witness was shown by one life of a node. For a queue, `a` and `b` are its state epoch and leader epoch.
    /// For a catalog, they are its partition of the remote log metadata and the offset up to which that was read.
    private record Watched(SimWorld life, Object subject, long a, long b) {}

    ReplayLedger(Stage stage, Cluster cluster, ReplicaLedger replicas) {
        this.stage = stage;
        this.cluster = cluster;
        this.replicas = replicas;
        this.chance = new Chance(stage.plan().seed(), "replays", 0);
    }

    @Override
    public void saw(String what, Object subject, long a, long b) {
        switch (subject) {
            case ObservedCoordinator<?> it -> watchCoordinator(it, b);
            case ObservedShare it -> watchQueue(it, a, b);
            case ObservedCatalog it -> watch("the tier", it.live(), it, a, b);
            case Runtime<?> it -> watch("the controller", "", it, a, b);
            case Partition it when what.equals("leads") || what.equals("follows") -> watch("producers", it, it, a, b);
            case null, default -> { }
        }
    }

    /// A broker whose metadata is behind may begin to lead after its successor. Queues follow the successor.
    private void watchCoordinator(ObservedCoordinator<?> coordinator, long leaderEpoch) {
        Partition partition = coordinator.partition();
        ClusterImage image = partition.shard().image();
        hasOldTransactionRecords |= !image.features().isEmpty() && image.feature(Features.TRANSACTION) == 0;
        var log = new LogId(partition.topicId(), partition.name().partition());
        if (coordinatorEpochs.merge(log, leaderEpoch, Math::max) > leaderEpoch) return;
        watch(partition.name().topic(), partition.name(), coordinator, 0, 0);
    }

    /// A write that has failed may still arrive. Until the next leader epoch fences it, the store can be ahead.
    private void watchQueue(ObservedShare queue, long stateEpoch, long leaderEpoch) {
        Watched before = watched.getOrDefault(QUEUE, Map.of()).get(queue.key());
        boolean isInDoubt = before != null && before.b == leaderEpoch
                && ((ObservedShare) before.subject).live().hasUnwrittenChanges();
        if (!isInDoubt) watch(QUEUE, queue.key(), queue, stateEpoch, leaderEpoch);
    }

    private void watch(String kind, Object key, Object subject, long a, long b) {
        watched.computeIfAbsent(kind, _ -> new LinkedHashMap<>())
                .put(key, new Watched(stage.universe().acting().life(), subject, a, b));
    }

    /// Called between two events, when no state machine is in the middle of a step.
    void look() {
        if (stage.universe().nowNanos() < nextNanos) return;
        nextNanos = stage.universe().nowNanos() + chance.below(PAUSE_NANOS_MAX);
        Machine any = cluster.machines().get(chance.below(cluster.machines().size()));
        if (any.image() != null) checkImage("the metadata", any, any.image(), any.imageEnd());
        watched.forEach((kind, all) -> {
            all.values().removeIf(each -> !each.life.isAlive() || each.subject instanceof Partition it && it.isGone());
            List<Watched> ready = all.values().stream().filter(each -> hasState(each.subject)).toList();
            if (!ready.isEmpty()) check(kind, ready.get(chance.below(ready.size())));
        });
    }

    private static boolean hasState(Object subject) {
        return switch (subject) {
            case ObservedCoordinator<?> it ->
                    it.live() != null && !it.partition().isGone() && it.partition().log().endOffset() > 0;
            case ObservedShare it -> !it.isEnded().getAsBoolean();
            case Runtime<?> it -> it.isActive();
            case Partition it -> it.log().producerCount() > 0;
            default -> true;
        };
    }

    private void check(String kind, Watched one) {
        Machine machine = machineOf(one);
        switch (one.subject) {
            case ObservedCoordinator<?> it -> compare(kind, it.partition(), it.live(), replay(machine, it));
            case ObservedShare it -> checkQueue(kind, it, one.a, one.b);
            case ObservedCatalog it -> checkCatalog(kind, it, (int) one.a, one.b);
            // A new controller starts from the image alone, so that is all its durable state.
            case Runtime<?> it -> checkImage(kind, machine, ((Controller) it.machine()).image(), it.appliedEnd());
            case Partition it -> checkProducers(kind, machine, it);
            default -> throw new AssertionError(one.subject);
        }
    }

    private Machine machineOf(Watched one) {
        return cluster.machines().stream().filter(each -> each.host().life() == one.life).findFirst().orElseThrow();
    }

    private Object replay(Machine machine, ObservedCoordinator<?> coordinator) {
        // Ageing produces records straight into the coordinators' logs, which they load only at the restart after it.
        boolean isAgeing = stage.profile().shape().focus() == Focus.OLD
                && !stage.reached().counts().containsKey(WildCluster.HAS_AGED);
        if (isAgeing) return null;
        List<Batch> batches = whole(read(machine, coordinator.partition()), coordinator.partition().log());
        return batches == null ? null : coordinator.replay(batches);
    }

    private void checkImage(String kind, Machine machine, ClusterImage live, long end) {
        LogFiles files = read(machine, new Machine.Home(machine.disk(), METADATA));
        compare(kind, machine, live, Replays.image(files, end));
        compare("a snapshot", machine, live, Replays.throughSnapshot(live));
    }

    private void checkQueue(String kind, ObservedShare queue, long stateEpoch, long leaderEpoch) {
        for (Watched each : watched.getOrDefault(CoordinatorTopics.SHARES, Map.of()).values()) {
            var observed = (ObservedCoordinator<?>) each.subject;
            if (!each.life.isAlive() || !(observed.live() instanceof ShareCoordinator coordinator)) continue;
            ShareStateResult stored = coordinator.ask(new ShareStateRequest.Summarize(queue.key()), 0).answer();
            // In other epochs the leader is out of date, and learns that from its next write.
            if (stored.progress().start() < 0 || stored.stateEpoch() != stateEpoch
                    || stored.leaderEpoch() != leaderEpoch) continue;
            compare(kind, queue.key(), queue.live(),
                    new SharePartition(stored.progress(), stored.roomBytes(), new QueueMemory(0).open()));
        }
    }

    private void checkCatalog(String kind, ObservedCatalog catalog, int index, long position) {
        for (Machine each : cluster.brokers()) {
            Partition replica = replicas.held(each.host(), new LogId(catalog.topicId(), index));
            if (replica == null || replica.isGone() || replica.log().highWatermark() < position) continue;
            List<Batch> batches = read(each, replica).batches(0, position, 0);
            if (batches != null) compare(kind, replica, catalog.live(), Replays.catalog(batches, catalog.covers()));
            return;
        }
    }

    private void checkProducers(String kind, Machine machine, Partition partition) {
        Log live = partition.log();
        LogFiles files = read(machine, partition);
        if (whole(files, live) == null || live.losses().firstGap() != null) return;
        ResumePointAudit.check(stage, machine, partition, files);
        Log replayed = Replays.log(live, files, partition.shard().wallMs());
        // A follower that has just begun after the tier on a full disk owes its snapshot. A restart copies it again.
        if (live.recoveryPoint() < live.startOffset() && replayed.tier().lacksPast()) return;
        String where = partition + " on " + machine;
        // In the wild shapes producers expire by the clock, and a replay brings them back until the next check.
        if (!stage.profile().shape().focus().isWild()) {
            // Compaction keeps a producer's last batch, but may remove the earlier ones that the live log remembers.
            boolean rereadsCompacted = files.latestSnapshotBefore(live.recoveryPoint()) < live.cleanEnd();
            if (rereadsCompacted) compare(kind, where, latestStates(live), latestStates(replayed));
            else compare(kind, where, live.producers(), replayed.producers());
        }
        compare("open transactions", where, openTransactions(live), openTransactions(replayed));
    }

    private static Map<Long, Object> latestStates(Log log) {
        var states = new TreeMap<Long, Object>();
        log.producers().forEach(each -> states.put(each.producerId(), each));
        return states;
    }

    private static Map<Long, Long> openTransactions(Log log) {
        var starts = new TreeMap<Long, Long>();
        log.producers().forEach(each -> {
            if (each.transactionStart() >= 0) starts.put(each.producerId(), each.transactionStart());
        });
        return starts;
    }

    static List<Batch> whole(LogFiles files, Log log) {
        // A follower may have copied gaps that its own cleaner has not reached.
        long cleanEnd = log.settings().compacts() ? log.endOffset() : log.cleanEnd();
        return files.batches(log.startOffset(), log.endOffset(), cleanEnd);
    }

    private LogFiles read(Machine machine, Partition partition) {
        return read(machine, new Machine.Home(machine.host().disk(partition.directory()), partition.log().directory()));
    }

    private LogFiles read(Machine machine, Machine.Home home) {
        LogFiles files = LogFiles.read(machine, home);
        nextNanos += files.bytes() * PAUSE_NANOS_PER_BYTE;
        return files;
    }

    /// @param replayed null if a fault has damaged the files
    private void compare(String kind, Object where, Object live, Object replayed) {
        if (replayed == null) return;
        stage.reached().saw("a replay of " + kind + " was compared");
        String difference = ReplayComparison.difference(live, replayed,
                each -> hasOldTransactionRecords && LOST_IN_OLD_RECORDS.matcher(each).matches());
        if (difference != null) stage.verdict().broken("I57", kind + ", " + where + ": " + difference);
    }
}
