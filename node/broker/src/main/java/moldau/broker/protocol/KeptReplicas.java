package moldau.broker.protocol;

import java.util.List;
import java.util.stream.IntStream;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.Directories;
import moldau.state.cluster.KeptTopic;
import moldau.state.cluster.KeptTopics;
import moldau.state.cluster.PartitionImage;

/// What a broker has yet to report about its replicas of a deleted topic, so that an undelete can trust them.
///
/// @param partitions those whose replica here may be chosen to lead
public record KeptReplicas(Due due, List<Integer> partitions) {
    public enum Due {
        NOTHING,
        /// That they are flushed, once they are.
        FLUSH,
        /// The broker has restarted since the deletion, and has to say whether it has found them.
        SEARCH
    }

    public static KeptReplicas of(ClusterImage image, KeptTopic topic, int self, long brokerEpoch) {
        List<PartitionImage> all = KeptTopics.partitions(image, topic);
        List<Integer> own = IntStream.range(0, all.size())
                .filter(i -> all.get(i).complete().with(all.get(i).lastKnownElr()).has(self)).boxed().toList();
        KeptTopic.Replicas known = KeptTopics.replicas(image, topic.id(), self);
        boolean hasRestarted = brokerEpoch > topic.brokerEpochMax();
        boolean isReported =
                hasRestarted ? KeptTopics.isFound(image, topic.id(), self) : known != KeptTopic.Replicas.UNKNOWN;
        if (own.isEmpty() || known == KeptTopic.Replicas.LOST || isReported) return new KeptReplicas(Due.NOTHING, own);
        return new KeptReplicas(hasRestarted ? Due.SEARCH : Due.FLUSH, own);
    }

    /// Whether the controller had heard before the deletion that a replica was dropped. An undelete then passes it
    /// over, and the broker need not remember the drop.
    public static boolean isListedAsLost(ClusterImage image, KeptTopic topic, int index, int self) {
        return Directories.LOST.equals(KeptTopics.partitions(image, topic).get(index).directory(self));
    }
}
