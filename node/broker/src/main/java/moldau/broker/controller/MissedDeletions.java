package moldau.broker.controller;

import java.util.List;
import java.util.function.Consumer;
import moldau.broker.partition.Partition;
import moldau.state.cluster.BrokerImage;
import moldau.wire.Errors;
import moldau.wire.message.AssignReplicasToDirsRequest;
import moldau.wire.message.AssignReplicasToDirsResponse;

/// Has the controller keep the [moldau.state.cluster.DeletedRecords] of a partition that this broker leads, for
/// the replicas that are down.
public record MissedDeletions(int nodeId, ControllerChannel controller) {
    /// On the partition's loop.
    ///
    /// @param then gets the error for the client, on that loop
    public void report(Partition partition, long startOffset, Consumer<Short> then) {
        var report = new AssignReplicasToDirsRequest.StartReport(
                partition.topicId(), partition.index(), partition.leaderEpoch(), startOffset);
        var request = AssignReplicasToDirsRequest.DEFAULT.withBrokerId(nodeId)
                .withBrokerEpoch(partition.shard().image().broker(nodeId) instanceof BrokerImage it ? it.epoch() : -1)
                .withStartReports(List.of(report));
        controller.ask(request, 0, partition.shard().loop(),
                answer -> then.accept(forClient(((AssignReplicasToDirsResponse) answer).errorCode())));
    }

    /// A controller of Apache Kafka keeps nothing, and says so only if the cluster is too old for the request.
    private static short forClient(short error) {
        return error == Errors.NONE || error == Errors.UNSUPPORTED_VERSION ? Errors.NONE
                : Errors.NOT_LEADER_OR_FOLLOWER;
    }
}
