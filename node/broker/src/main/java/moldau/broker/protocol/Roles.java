package moldau.broker.protocol;

import moldau.replication.isr.Copy;
import moldau.replication.isr.Following;
import moldau.replication.isr.Leading;
import moldau.replication.isr.Lineage;
import moldau.replication.isr.Replicas;
import moldau.state.cluster.BrokerImage;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ConfigResource;
import moldau.state.cluster.LogComparison;
import moldau.state.cluster.PartitionImage;
import moldau.wire.mirror.TopicMirror;

/// The role that the metadata gives to one broker's replica: it leads, follows, or waits for an election.
public final class Roles {
    private Roles() {}

    /// Whether the image knows this life of the broker. What an older image gives to the broker was meant for an
    /// earlier life.
    public static boolean isRegistered(ClusterImage image, int self, long brokerEpoch) {
        return image.broker(self) instanceof BrokerImage known && known.epoch() == brokerEpoch;
    }

    /// @param isRegistered whether [#isRegistered] has held for some image
    public static boolean leads(PartitionImage now, int self, boolean isRegistered) {
        return isRegistered && now.leader() == self && now.isr().has(self);
    }

    /// Whether the leader epoch is too low for a log, which happens when the metadata was restored from an older copy.
    /// Such a replica neither leads nor follows, because logs are compared by epochs that never go back (I3).
    ///
    /// A leader also needs an epoch in which no earlier process has written. Otherwise two records could get the same
    /// offset and epoch, and no follower would notice.
    ///
    /// @param isAppointed whether it [#leads] by the metadata
    /// @param logEpoch the latest epoch that the log knows of
    /// @param inheritedEpoch of the last record that this process has found in it
    public static boolean isBehindLog(PartitionImage now, boolean isAppointed, int logEpoch, int inheritedEpoch) {
        return now.leaderEpoch() < logEpoch || isAppointed && now.leaderEpoch() <= inheritedEpoch;
    }

    /// Whether a replica that [#leads] keeps what it knows about its followers. A new leader epoch voids all of it.
    ///
    /// @param before null if it has not led
    public static boolean keepsLeading(Leading before, PartitionImage now) {
        return before != null && before.epoch() == now.leaderEpoch();
    }

    /// A replica that is being added counts for the minimum only once it has been in sync, so that a partition takes
    /// writes while it gains replicas. If that lowers the minimum, a commit needs all other replicas, and so leaves out
    /// none that the controller keeps as an eligible leader (I14).
    public static Replicas replicas(PartitionImage now, int self, int minIsr) {
        int unfinished = now.adding().without(now.complete()).size();
        int needed = unfinished == 0 ? minIsr : Math.min(minIsr, now.replicas().size() - unfinished);
        return new Replicas(self, now.replicas().toArray(), now.isr().toArray(), needed, now.partitionEpoch());
    }

    /// Whether a replica that does not lead goes on as before.
    ///
    /// @param before null if it has followed nobody
    /// @param knownEpoch the leader epoch of its last role
    public static boolean keepsFollowing(Following before, int knownEpoch, PartitionImage now, int self) {
        return knownEpoch == now.leaderEpoch()
                && (hasOtherLeader(now, self) ? before != null && before.leader() == now.leader() : before == null);
    }

    /// @return null if there is nobody to follow
    public static Following following(ClusterImage image, String topic, PartitionImage now, int self) {
        if (!hasOtherLeader(now, self)) return null;
        boolean isMoldau = image.broker(now.leader()) instanceof BrokerImage leader && leader.isMoldau();
        String promotedAt = image.config(ConfigResource.topic(topic)).get(TopicMirror.PROMOTED_AT);
        return new Following(now.leader(), now.leaderEpoch(), isMoldau, TopicMirror.firstOwnEpoch(promotedAt),
                lineage(image, topic, now));
    }

    /// A topic gets a new leader epoch when it begins or ends copying another cluster, and a new lineage with it.
    public static Lineage lineage(ClusterImage image, String topic, PartitionImage now) {
        boolean isMirror = TopicMirror.of(image.config(ConfigResource.topic(topic))::get) != null;
        return isMirror || now.replicas().size() == 1 ? Lineage.NONE
                : new Lineage(now.cleanSinceEpoch(), now.leaderEpoch());
    }

    /// The agreed epoch for a report of the log. It is -1 only for a log that keeps none, which makes the election
    /// ignore those of the other replicas too.
    public static int reportedEpoch(Lineage lineage, Copy copy) {
        return lineage.equals(Lineage.NONE) ? -1 : Math.max(0, copy.agreedEpoch());
    }

    private static boolean hasOtherLeader(PartitionImage now, int self) {
        return now.hasLeader() && now.leader() != self;
    }

    /// Whether the replica reports its log for an election.
    ///
    /// @param knownEpoch the leader epoch of its role. In an earlier role, its log may still change.
    public static boolean reportsLog(ClusterImage image, PartitionImage now, int knownEpoch) {
        return !now.hasLeader() && now.leaderEpoch() == knownEpoch && LogComparison.appliesTo(image, now);
    }
}
