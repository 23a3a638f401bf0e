package moldau.broker.metrics;

import java.util.Locale;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import moldau.base.metrics.Metric;
import moldau.base.metrics.Readings;
import moldau.broker.metadata.MetadataLog;
import moldau.broker.metadata.MetadataLog.SnapshotFigures;
import moldau.state.cluster.ClusterImage;

/// What a node reports of its metadata log, its snapshots and the features that they hold, at one moment.
///
/// @param observers -1 unless this node leads the quorum
/// @param snapshot null if there is none
/// @param appliedWallMs when this node last applied metadata
/// @param rates reports the rates and latencies of the log
public record MetadataFigures(
        int leader, int voted, int endEpoch, int observers, SnapshotFigures snapshot, long snapshotsLoaded,
        long appliedWallMs, Consumer<Readings> rates) {
    private static final String SERVER = "kafka.server";
    private static final Pattern DOT = Pattern.compile("\\.(.)");
    private static final Metric VOTED = raft("current-vote",
            "Node id for which this node has voted in the current epoch; -1 if it has not");
    private static final Metric END_EPOCH = raft("log-end-epoch", "Epoch of the last record in the metadata log");
    private static final Metric OBSERVERS = raft("number-of-observers",
            "Nodes that follow the metadata log without voting; reported by the leader");
    private static final Metric CONTROLLER = loader("CurrentControllerId",
            "Node id of the active controller; -1 if it is unknown");
    private static final Metric VERSION = loader("CurrentMetadataVersion", "Level of the feature metadata.version");
    private static final Metric FEATURE = loader("FinalizedLevel", "Level of a feature in the cluster");
    private static final Metric LOADED = loader("HandleLoadSnapshotCount",
            "Metadata snapshots that this node has loaded since it started");
    private static final Metric SNAPSHOT_BYTES = Metric.gauge(SERVER, "SnapshotEmitter",
            "LatestSnapshotGeneratedBytes", "Size of this node's newest metadata snapshot");
    private static final Metric SNAPSHOT_AGE = Metric.gauge(SERVER, "SnapshotEmitter",
            "LatestSnapshotGeneratedAgeMs", "Age of this node's newest metadata snapshot, in milliseconds");
    private static final Metric BROKER_APPLIED = Metric.attribute(SERVER, "broker-metadata-metrics",
            "last-applied-record-timestamp", "When this broker last applied a metadata record, in Unix milliseconds");
    private static final Metric APPLIED = Metric.gauge("kafka.controller", "KafkaController",
            "LastAppliedRecordTimestamp", "When this node last applied a metadata record, in Unix milliseconds");

    private static Metric raft(String name, String help) {
        return Metric.attribute(SERVER, "raft-metrics", name, help);
    }

    private static Metric loader(String name, String help) {
        return Metric.gauge(SERVER, "MetadataLoader", name, help);
    }

    /// On the controller's loop.
    public static MetadataFigures of(MetadataLog log, long snapshotsLoaded, long appliedWallMs) {
        return new MetadataFigures(log.leaderId(), log.votedId(), log.endEpoch(),
                log.isLeader() ? log.describe().observers().size() : -1, log.newestSnapshotFigures(), snapshotsLoaded,
                appliedWallMs, log.figures().andThen(log.courier()::tell));
    }

    public void tell(Readings to, ClusterImage image, boolean isBroker, boolean isController) {
        to.value(VOTED, voted);
        to.value(END_EPOCH, endEpoch);
        if (observers >= 0) to.value(OBSERVERS, observers);
        to.value(CONTROLLER, leader);
        if (image.metadataVersion() > 0) to.value(VERSION, image.metadataVersion());
        for (var each : image.features()) {
            // Kafka spells the name of a feature in camel case here.
            to.value(FEATURE, each.getValue(), "featureName",
                    DOT.matcher(each.getKey()).replaceAll(found -> found.group(1).toUpperCase(Locale.ROOT)));
        }
        to.value(LOADED, snapshotsLoaded);
        if (snapshot != null) to.value(SNAPSHOT_BYTES, snapshot.bytes());
        if (snapshot != null) to.value(SNAPSHOT_AGE, snapshot.ageMs());
        if (isBroker) to.value(BROKER_APPLIED, appliedWallMs);
        if (isController) to.value(APPLIED, appliedWallMs);
        rates.accept(to);
    }
}
