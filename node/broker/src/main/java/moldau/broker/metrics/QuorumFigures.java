package moldau.broker.metrics;

import java.util.Arrays;
import java.util.List;
import moldau.base.metrics.Metric;
import moldau.base.metrics.Readings;
import moldau.broker.metadata.MetadataLog;

/// A snapshot of the metadata quorum's state, as this node sees it.
///
/// @param state this node's role as Kafka names it, such as `leader`
/// @param appliedEnd the end offset of the metadata that this node has applied
/// @param appliedAgoMs the time since this node last applied metadata
public record QuorumFigures(int leader, int epoch, String state, List<Integer> voters, long highWatermark, long end,
        long appliedEnd, long appliedAgoMs) {
    private static final String SERVER = "kafka.server";
    private static final String CONTROLLER = "KafkaController";
    private static final Metric LEADER = raft("current-leader", "Node id of the quorum leader; -1 if it is unknown");
    private static final Metric EPOCH = raft("current-epoch", "Current epoch of the quorum");
    private static final Metric STATE = raft("current-state", "This node's role in the quorum");
    private static final Metric VOTERS = raft("number-of-voters", "Voters in the quorum");
    private static final Metric COMMITTED = raft("high-watermark", "High watermark of the metadata log");
    private static final Metric END = raft("log-end-offset", "End offset of this node's metadata log");
    private static final Metric BROKER_APPLIED = Metric.attribute(
            SERVER, "broker-metadata-metrics", "last-applied-record-offset",
            "Offset of the last metadata record that this broker applied");
    private static final Metric APPLIED = controller(
            "LastAppliedRecordOffset", "Offset of the last metadata record that this node applied");
    private static final Metric LAST_COMMITTED = controller(
            "LastCommittedRecordOffset", "Offset of the last committed metadata record");
    private static final Metric BROKER_LAG = Metric.attribute(
            SERVER, "broker-metadata-metrics", "last-applied-record-lag-ms",
            "Milliseconds since this broker last applied a metadata record");
    private static final Metric LAG = controller(
            "LastAppliedRecordLagMs", "Milliseconds since this node last applied a metadata record");
    private static final Metric ACTIVE = controller("ActiveControllerCount", "1 if this node is the active controller");

    private static Metric raft(String name, String help) {
        return Metric.attribute(SERVER, "raft-metrics", name, help);
    }

    private static Metric controller(String name, String help) {
        return Metric.gauge("kafka.controller", CONTROLLER, name, help);
    }

    /// On the controller's loop.
    public static QuorumFigures of(MetadataLog log, int nodeId, long appliedEnd, long appliedAgoMs) {
        boolean isVoter = log.voters().byId(nodeId) != null;
        String state = log.isLeader() ? "leader"
                : !isVoter ? "observer" : log.leaderId() < 0 ? "candidate" : "follower";
        return new QuorumFigures(log.leaderId(), log.epoch(), state, Arrays.stream(log.voters().ids()).boxed().toList(),
                log.highWatermark(), log.endOffset(), appliedEnd, appliedAgoMs);
    }

    public QuorumFigures withoutLeader() {
        return new QuorumFigures(-1, epoch, state, voters, highWatermark, end, appliedEnd, appliedAgoMs);
    }

    public void tell(Readings to, boolean isBroker, boolean isController) {
        to.value(LEADER, leader);
        to.value(EPOCH, epoch);
        to.text(STATE, state);
        to.value(VOTERS, voters.size());
        to.value(COMMITTED, highWatermark);
        to.value(END, end);
        if (isBroker) to.value(BROKER_APPLIED, appliedEnd - 1);
        if (isBroker) to.value(BROKER_LAG, appliedAgoMs);
        if (!isController) return;
        to.value(LAG, appliedAgoMs);
        to.value(APPLIED, appliedEnd - 1);
        to.value(LAST_COMMITTED, highWatermark - 1);
        to.value(ACTIVE, state.equals("leader"));
    }
}
