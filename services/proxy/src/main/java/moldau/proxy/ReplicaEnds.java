package moldau.proxy;

import java.util.List;
import moldau.client.Refused;
import moldau.client.TopicPartition;
import moldau.client.engine.admin.BulkCall;
import moldau.client.engine.admin.ClusterAdmin;

/// Gets log end offsets from several replicas. The leader alone cannot prove an offset out of range, because an
/// isolated leader may not know that a new leader has a longer log.
final class ReplicaEnds {
    private ReplicaEnds() {}

    /// Returns the highest log end offset of these brokers. It fails unless all of them answer.
    static long highest(ClusterAdmin admin, TopicPartition partition, List<Integer> brokers) {
        var request = admin.offsets().logEndsRequest(List.of(partition));
        long highest = 0;
        for (var each : brokers.stream().map(id -> request.sendTo(id)).toList()) {
            var row = BulkCall.rowOf(partition, admin.await(each));
            Refused.check(row.errorCode(), partition.toString(), null);
            highest = Math.max(highest, row.offset());
        }
        return highest;
    }
}
