package moldau.broker.metrics;

import moldau.base.metrics.Metric;
import moldau.base.metrics.Readings;
import moldau.broker.metadata.MetadataLog;

/// What a node tells of the quorum that keeps the metadata, and of its place in it.
///
/// @param state in Kafka's word, such as `leader`
/// @param appliedEnd how far the metadata goes by which this node acts
public record QuorumFigures(
        int leader, int epoch, String state, int voters, long highWatermark, long end, long appliedEnd) {
    private static final String SERVER = "kafka.server";
    private static final String CONTROLLER = "KafkaController";
    private static final Metric LEADER = raft("current-leader", "The node that leads the quorum; -1 if none is known");
    private static final Metric EPOCH = raft("current-epoch", "The epoch of the quorum");
    private static final Metric STATE = raft("current-state", "What this node is to the quorum");
    private static final Metric VOTERS = raft("number-of-voters", "Controllers that vote");
    private static final Metric COMMITTED = raft("high-watermark", "The end of the metadata that is committed");
    private static final Metric END = raft("log-end-offset", "The end of the metadata log here");
    private static final Metric BROKER_APPLIED = Metric.attribute(
            SERVER, "broker-metadata-metrics", "last-applied-record-offset",
            "The last record of metadata this broker acts on");
    private static final Metric APPLIED = controller(
            "LastAppliedRecordOffset", "The last record of metadata this node acts on");
    private static final Metric LAST_COMMITTED = controller(
            "LastCommittedRecordOffset", "The last record of metadata that is committed");
    private static final Metric ACTIVE = controller("ActiveControllerCount", "1 if this node is the active controller");

    private static Metric raft(String name, String help) {
        return Metric.attribute(SERVER, "raft-metrics", name, help);
    }

    private static Metric controller(String name, String help) {
        return Metric.gauge("kafka.controller", CONTROLLER, name, help);
    }

    /// On the controller's loop.
    public static QuorumFigures of(MetadataLog log, int nodeId, long appliedEnd) {
        boolean isVoter = log.voters().byId(nodeId) != null;
        String state = log.isLeader() ? "leader"
                : !isVoter ? "observer" : log.leaderId() < 0 ? "candidate" : "follower";
        return new QuorumFigures(log.leaderId(), log.epoch(), state, log.voters().size(),
                log.highWatermark(), log.endOffset(), appliedEnd);
    }

    public void tell(Readings to, boolean isBroker, boolean isController) {
        to.value(LEADER, leader);
        to.value(EPOCH, epoch);
        to.text(STATE, state);
        to.value(VOTERS, voters);
        to.value(COMMITTED, highWatermark);
        to.value(END, end);
        if (isBroker) to.value(BROKER_APPLIED, appliedEnd - 1);
        if (!isController) return;
        to.value(APPLIED, appliedEnd - 1);
        to.value(LAST_COMMITTED, highWatermark - 1);
        to.value(ACTIVE, state.equals("leader"));
    }
}
