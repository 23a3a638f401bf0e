package moldau.broker.storage;

import moldau.broker.partition.Partition;
import moldau.broker.protocol.Discards;
import moldau.log.Gap;
import moldau.log.Losses;
import moldau.state.cluster.PartitionImage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What must be done about a log's [Losses] before its replica leads or follows. On the shard's loop.
final class FoundLosses {
    private static final Logger LOG = LoggerFactory.getLogger(FoundLosses.class);

    private FoundLosses() {}

    /// @param isDoubtful whether the log is among the [DoubtfulLogs]
    static void settle(Partition partition, PartitionImage image, int nodeId, boolean isDoubtful) {
        Losses losses = partition.log().losses();
        for (String each : losses.takeNotes()) LOG.warn("{}: {}", partition, each);
        if (image.replicas().size() == 1) return;
        if (isDoubtful && Discards.resignsForLostEnd(image, nodeId)) {
            partition.shard().reopen(partition,
                    losses.hasLostEnd() ? "its newest records are missing" : "it failed when its topic was deleted");
        } else if (losses.firstGap() instanceof Gap gap) {
            LOG.warn("{}: offsets {} to {} are missing, and will be fetched from another replica", partition,
                    gap.offset(), losses.resumesAt(gap.offset()) - 1);
        }
    }
}
