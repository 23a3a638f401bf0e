package moldau.server.watch;

import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import moldau.broker.share.QueueRoom;
import moldau.status.GroupSurvey;
import moldau.wire.mirror.MirrorReport;

/// What one look of a node found, as far as rules ask for it.
///
/// @param inCharge see [moldau.state.cluster.ClusterImage#brokerInCharge]
/// @param replicas null if they are not known
/// @param disks of this node, and of those other brokers that answered
/// @param certificateSeconds until that of each listener of this node ends
/// @param queues the share partitions of this node that hold back records
record Observation(long atMs, int inCharge, MissingReplicas replicas, GroupSurvey.Fares groups, List<DiskRoom> disks,
        Map<String, Long> certificateSeconds, List<QueueRoom.Shortage> queues, MirrorReport mirrors) {
    /// Of a node without mirrors.
    Observation(long atMs, int inCharge, MissingReplicas replicas, GroupSurvey.Fares groups, List<DiskRoom> disks,
            Map<String, Long> certificateSeconds, List<QueueRoom.Shortage> queues) {
        this(atMs, inCharge, replicas, groups, disks, certificateSeconds, queues, MirrorReport.EMPTY);
    }

    /// @param partitions that miss a replica, those without a leader too
    /// @param nodes where they miss it
    record MissingReplicas(int partitions, int leaderless, SortedSet<Integer> nodes) {}

    record DiskRoom(int node, String directory, long freeBytes, long totalBytes) {}
}
