package moldau.server.watch;

import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import moldau.broker.share.QueueRoom;
import moldau.status.GroupSurvey;
import moldau.wire.mirror.MirrorReport;

/// The input of the warning rules from one periodic check.
///
/// @param inCharge see [moldau.state.cluster.ClusterImage#brokerInCharge]
/// @param replicas null if they are not known
/// @param disks of this node, and of the other brokers that responded
/// @param certificateSeconds the time until the certificate of each local listener expires
/// @param queues the share partitions of this node that hold back records
record Observation(long atMs, int inCharge, MissingReplicas replicas, GroupSurvey.AllGroupStats groups,
        List<DiskRoom> disks, Map<String, Long> certificateSeconds, List<QueueRoom.Shortage> queues,
        MirrorReport mirrors) {
    /// Of a node without mirrors.
    Observation(long atMs, int inCharge, MissingReplicas replicas, GroupSurvey.AllGroupStats groups,
            List<DiskRoom> disks, Map<String, Long> certificateSeconds, List<QueueRoom.Shortage> queues) {
        this(atMs, inCharge, replicas, groups, disks, certificateSeconds, queues, MirrorReport.EMPTY);
    }

    /// @param partitions the number of under-replicated partitions, including leaderless ones
    /// @param nodes the brokers whose replicas are out of sync
    record MissingReplicas(int partitions, int leaderless, SortedSet<Integer> nodes) {}

    record DiskRoom(int node, String directory, long freeBytes, long totalBytes) {}
}
