package moldau.broker.metrics;

import java.util.ArrayList;
import java.util.List;
import moldau.base.fault.DiskFault;
import moldau.base.metrics.Metric;
import moldau.base.metrics.Readings;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.log.Log;
import moldau.log.LogSettings;
import moldau.replication.isr.Replicas;
import moldau.state.cluster.PartitionImage;

/// One partition of this broker at one moment.
///
/// @param isGone its directory failed
/// @param adding the number of replicas that a reassignment is adding
/// @param replicas null if it is not led here
public record PartitionFigures(String topic, int partition, boolean isGone, boolean isReassigning, int adding,
        Replicas replicas, LogFigures log) {
    private static final String CLUSTER = "kafka.cluster";
    private static final String PARTITION = "Partition";
    private static final String LOG = "kafka.log";
    private static final String SERVER = "kafka.server";
    private static final String REPLICAS = "ReplicaManager";

    private static final Metric UNDER_REPLICATED = partition(
            "UnderReplicated", "1 if the partition is under-replicated; reported by the leader");
    private static final Metric UNDER_MIN_ISR = partition(
            "UnderMinIsr", "1 if the partition has fewer in-sync replicas than min.insync.replicas");
    private static final Metric AT_MIN_ISR = partition(
            "AtMinIsr", "1 if the partition has exactly min.insync.replicas in-sync replicas");
    private static final Metric REPLICAS_COUNT = partition(
            "ReplicasCount", "Replicas of the partition, without those that are being added; reported by the leader");
    private static final Metric ISR_COUNT = partition("InSyncReplicasCount",
            "In-sync replicas of the partition; reported by the leader");
    private static final Metric STABLE_LAG = partition(
            "LastStableOffsetLag",
                    "Records between the last stable offset and the high watermark, held back by open transactions");
    private static final Metric END = log("LogEndOffset", "The log end offset, which the next record will get");
    private static final Metric START = log("LogStartOffset",
            "The log start offset, which is the offset of the oldest record");
    private static final Metric SEGMENTS = log("NumLogSegments", "Segments in the partition's log");
    private static final Metric BYTES = log("Size", "Size of the partition's log on disk, in bytes");
    private static final Metric RETAINED = log("RetentionSizeInPercent",
            "Size of the partition in percent of retention.bytes, if that is set and the topic is not tiered");
    private static final Metric TIERED_RETAINED = Metric.gauge("kafka.log.remote", "RemoteLogManager",
            "RetentionSizeInPercent", "Whole size of a tiered partition in percent of retention.bytes, if that is set;"
                    + " reported by the leader");
    private static final Metric LOCALLY_RETAINED = Metric.gauge("kafka.log.remote", "RemoteLogManager",
            "LocalRetentionSizeInPercent", "Local size of a tiered partition in percent of local.retention.bytes, if"
                    + " that is set; reported by the leader");

    private static final Metric LEADERS = replicas("LeaderCount", "Partitions that this broker leads");
    private static final Metric PARTITIONS = replicas("PartitionCount", "Replicas on this broker");
    private static final Metric OFFLINE = replicas("OfflineReplicaCount", "Replicas in offline log directories");
    private static final Metric ALL_UNDER_REPLICATED = replicas(
            "UnderReplicatedPartitions", "Under-replicated partitions that this broker leads");
    private static final Metric ALL_UNDER_MIN_ISR = replicas(
            "UnderMinIsrPartitionCount",
                    "Partitions that this broker leads with fewer in-sync replicas than min.insync.replicas");
    private static final Metric ALL_AT_MIN_ISR = replicas(
            "AtMinIsrPartitionCount",
                    "Partitions that this broker leads with exactly min.insync.replicas in-sync replicas");
    private static final Metric REASSIGNING = replicas(
            "ReassigningPartitions", "Partitions that this broker leads and that are being reassigned");
    private static final Metric PRODUCERS = replicas("ProducerIdCount",
            "Producer ids for which this broker keeps sequence numbers");

    private static final Metric LATE = replicas("PartitionsWithLateTransactionsCount",
            "Replicas whose oldest open transaction has written nothing for transaction.max.timeout.ms and five"
                    + " minutes, and so probably hangs");
    private static final long LATE_MARGIN_MS = 300_000;

    /// @param transactionIdleMs the age of the latest record of the oldest open transaction; 0 if there is none
    /// @param stableLag committed records behind the last stable offset
    /// @param remoteBytes what is only in remote storage; -1 if that is not known or not needed
    public record LogFigures(
            long start, long end, long highWatermark, long stableLag, int segments, long bytes, int producers,
            long remoteBytes, LogSettings settings, long transactionIdleMs) {
        static LogFigures of(Partition partition) {
            Log log = partition.log();
            // Adding up the remote segments takes time, so it is done only where a metric needs the sum.
            boolean isLimited = partition.isLeader() && log.settings().retentionBytes() > 0;
            boolean hasOpen = log.knowsProducers() && log.lastStableOffset() < log.highWatermark();
            long writtenMs = hasOpen ? log.producers().oldestTransactionTimestampMs() : -1;
            return new LogFigures(log.earliestOffset(), log.endOffset(), log.highWatermark(),
                    log.highWatermark() - log.lastStableOffset(), log.segmentCount(), log.sizeBytes(),
                    log.producerCount(), isLimited ? partition.tier().remoteOnlyBytes() : -1, log.settings(),
                    writtenMs > 0 ? partition.shard().clock().wallMs() - writtenMs : 0);
        }
    }

    private static Metric partition(String name, String help) {
        return Metric.gauge(CLUSTER, PARTITION, name, help);
    }

    private static Metric log(String name, String help) {
        return Metric.gauge(LOG, "Log", name, help);
    }

    private static Metric replicas(String name, String help) {
        return Metric.gauge(SERVER, REPLICAS, name, help);
    }

    /// On the shard's loop.
    public static List<PartitionFigures> of(Shard shard) {
        var all = new ArrayList<PartitionFigures>();
        for (Partition each : shard.partitions()) {
            PartitionImage image = shard.image().partition(each.topicId(), each.name().partition());
            try {
                all.add(new PartitionFigures(each.name().topic(), each.name().partition(), each.isGone(),
                        image != null && image.isReassigning(), image == null ? 0 : image.adding().size(),
                        each.isLeader() ? each.leading().replicas() : null, LogFigures.of(each)));
            } catch (DiskFault fault) {
                // The first look after a restart reads the producers' snapshot and the sizes of the segments.
                if (!each.isGone()) shard.broken(each, fault);
            }
        }
        return all;
    }

    /// The replicas that a reassignment is adding do not count, so that a planned move rings no alert (KIP-352).
    private int replicationFactor() {
        return replicas == null ? 0 : replicas.replicas().length - adding;
    }

    private boolean isUnderReplicated() {
        return replicas != null && replicas.isr().length < replicationFactor();
    }

    private boolean isUnderMinIsr() {
        return replicas != null && replicas.isr().length < replicas.minIsrEffective();
    }

    private boolean isAtMinIsr() {
        return replicas != null && replicas.isr().length == replicas.minIsrEffective();
    }

    public void tell(Readings to, int transactionTimeoutMsMax) {
        to.value(LATE, log.transactionIdleMs > transactionTimeoutMsMax + LATE_MARGIN_MS);
        to.value(PARTITIONS, 1);
        to.value(OFFLINE, isGone);
        to.value(LEADERS, replicas != null);
        to.value(ALL_UNDER_REPLICATED, isUnderReplicated());
        to.value(ALL_UNDER_MIN_ISR, isUnderMinIsr());
        to.value(ALL_AT_MIN_ISR, isAtMinIsr());
        to.value(REASSIGNING, replicas != null && isReassigning);
        to.value(PRODUCERS, log.producers);
        String[] tags = {"topic", topic, "partition", Integer.toString(partition)};
        to.value(UNDER_REPLICATED, isUnderReplicated(), tags);
        to.value(UNDER_MIN_ISR, isUnderMinIsr(), tags);
        to.value(AT_MIN_ISR, isAtMinIsr(), tags);
        to.value(REPLICAS_COUNT, replicationFactor(), tags);
        to.value(ISR_COUNT, replicas == null ? 0 : replicas.isr().length, tags);
        to.value(STABLE_LAG, log.stableLag, tags);
        to.value(START, log.start, tags);
        to.value(END, log.end, tags);
        to.value(SEGMENTS, log.segments, tags);
        to.value(BYTES, log.bytes, tags);
        if (!log.settings.tiering().isOn()) {
            reportPercent(to, RETAINED, log.bytes, log.settings.retentionBytes(), tags);
        } else if (replicas != null) {
            if (log.remoteBytes >= 0) {
                reportPercent(to, TIERED_RETAINED, log.bytes + log.remoteBytes, log.settings.retentionBytes(), tags);
            }
            reportPercent(to, LOCALLY_RETAINED, log.bytes, log.settings.tiering().localBytes(), tags);
        }
    }

    private static void reportPercent(Readings to, Metric metric, long bytes, long limit, String[] tags) {
        if (limit > 0) to.value(metric, Math.floor(100.0 * bytes / limit), tags);
    }

    /// Reports 0 for each total, so that a broker without partitions has these metrics too.
    public static void reportZeros(Readings to) {
        for (Metric each : List.of(PARTITIONS, OFFLINE, LEADERS, ALL_UNDER_REPLICATED, ALL_UNDER_MIN_ISR,
                ALL_AT_MIN_ISR, REASSIGNING, PRODUCERS, LATE)) {
            to.value(each, 0);
        }
    }
}
