package moldau.broker.controller;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.LongSupplier;
import moldau.base.Loop;
import moldau.broker.partition.Component;
import moldau.broker.partition.GuardedJob;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.broker.protocol.Roles;
import moldau.log.Log;
import moldau.replication.isr.Lineage;
import moldau.state.cluster.ClusterDelta;
import moldau.state.cluster.PartitionImage;
import moldau.wire.Errors;
import moldau.wire.message.AssignReplicasToDirsRequest;
import moldau.wire.message.AssignReplicasToDirsResponse;

/// Tells the controller where this broker's logs end while their partitions have no leader, for [LogComparison]. One
/// for each shard, on its loop.
public final class LogReports implements Component {
    private static final long REPEAT_MS = 1_000;
    /// The interval if the controller ignores the reports. They continue, because its successor may read them.
    private static final long IGNORED_REPEAT_MS = 5_000;
    /// A change of the metadata may make an election possible, and more changes usually follow at once.
    private static final long SOON_MS = 20;
    private static final int PARTITIONS_PER_REQUEST_MAX = 500;
    private static final int EPOCHS_MAX = 16;

    private final int nodeId;
    private final Shard shard;
    private final ControllerChannel controller;
    private final LongSupplier brokerEpoch;
    private final GuardedJob job;
    private final Set<Partition> leaderless = new LinkedHashSet<>();
    /// The partitions that the current round has yet to report.
    private final ArrayDeque<Partition> unsent = new ArrayDeque<>();
    private Loop.Timer timer;
    private long dueMs;
    private boolean isInFlight;
    private boolean isStopped;

    /// @param brokerEpoch -1 until this broker is registered
    public LogReports(int nodeId, Shard shard, ControllerChannel controller, LongSupplier brokerEpoch) {
        this.nodeId = nodeId;
        this.shard = shard;
        this.controller = controller;
        this.brokerEpoch = brokerEpoch;
        this.job = new GuardedJob(shard, "reports for elections", () -> isInFlight = false, this::beginRound);
    }

    @Override
    public void follows(Partition partition) {
        if (partition.following() != null) return;
        leaderless.add(partition);
        reportWithin(SOON_MS);
    }

    @Override
    public void applied(ClusterDelta delta) {
        if (delta.before().brokers() != delta.after().brokers()) reportWithin(SOON_MS);
    }

    @Override
    public void stop() {
        isStopped = true;
    }

    private void reportWithin(long ms) {
        if (leaderless.isEmpty() || timer != null && dueMs <= shard.clock().nowMs() + ms) return;
        if (timer != null) timer.cancel();
        dueMs = shard.clock().nowMs() + ms;
        timer = shard.loop().at(shard.clock().nanosIn(ms), () -> {
            timer = null;
            if (!job.isPaused()) job.run(this::beginRound);
        });
    }

    private void beginRound() {
        leaderless.removeIf(each -> each.isGone() || each.isLeader() || each.following() != null);
        if (unsent.isEmpty()) unsent.addAll(leaderless);
        if (!isInFlight) send();
    }

    private void send() {
        if (isStopped) return;
        long epoch = brokerEpoch.getAsLong();
        var reports = new ArrayList<AssignReplicasToDirsRequest.LogReport>();
        while (!unsent.isEmpty() && reports.size() < PARTITIONS_PER_REQUEST_MAX) {
            Partition next = unsent.remove();
            if (epoch >= 0 && isWanted(next)) reports.add(report(next));
        }
        isInFlight = !reports.isEmpty();
        if (!isInFlight) {
            reportWithin(REPEAT_MS);
            return;
        }
        var request = AssignReplicasToDirsRequest.DEFAULT.withBrokerId(nodeId).withBrokerEpoch(epoch)
                .withLogReports(reports);
        controller.ask(request, 0, shard.loop(), answer -> job.run(() -> {
            isInFlight = false;
            var response = (AssignReplicasToDirsResponse) answer;
            if (response.comparesLogs()) send();
            else reportWithin(response.errorCode() == Errors.NONE ? IGNORED_REPEAT_MS : REPEAT_MS);
        }));
    }

    private boolean isWanted(Partition partition) {
        PartitionImage image = shard.image().partition(partition.topicId(), partition.name().partition());
        return !partition.isGone() && image != null && Roles.reportsLog(shard.image(), image, partition.knownEpoch());
    }

    private AssignReplicasToDirsRequest.LogReport report(Partition partition) {
        Log log = partition.log();
        var epochs = log.tier().history().headMap(log.endOffset()).entrySet().stream()
                .map(each -> new AssignReplicasToDirsRequest.EpochStart(each.getValue(), each.getKey())).toList();
        Lineage lineage = Roles.lineage(shard.image(), partition.name().topic(),
                shard.image().partition(partition.topicId(), partition.index()));
        return new AssignReplicasToDirsRequest.LogReport(partition.topicId(), partition.name().partition(),
                partition.knownEpoch(), log.endOffset(), log.highWatermark(), log.losses().firstGap() != null,
                epochs.subList(Math.max(0, epochs.size() - EPOCHS_MAX), epochs.size()),
                Roles.reportedEpoch(lineage, partition.replica()), partition.hasAllConfirmed());
    }
}
