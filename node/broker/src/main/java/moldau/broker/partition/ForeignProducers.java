package moldau.broker.partition;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import moldau.log.Appended;
import moldau.log.Producers;
import moldau.state.cluster.ClusterImage;
import moldau.state.cluster.ProducerIdRange;
import moldau.wire.batch.EndMarker;
import moldau.wire.batch.ProducerReset;

/// Ends what the producers of another cluster left in a log, before this cluster's producers write to it.
public final class ForeignProducers {
    private ForeignProducers() {}

    /// Aborts every open transaction, and then writes a [ProducerReset] if a local producer could be taken for one in
    /// the log. The partition must be led here. The result is final when all in-sync replicas have reached the end of
    /// the log. Doing it again before any local write is harmless.
    ///
    /// @return the producers whose transactions were aborted; null if the disk is full and it must be done again
    /// @throws moldau.base.fault.DiskFault if the disk has failed
    public static List<Producers.State> forget(Partition partition) {
        var open = partition.log().producers().inTransaction();
        long nowMs = partition.shard().wallMs();
        for (Producers.State each : open) {
            var abort = new EndMarker(false, Math.max(0, each.coordinatorEpoch()));
            if (!write(partition, abort.batch(each.producerId(), each.epoch(), nowMs))) return null;
        }
        return !needsReset(partition) || write(partition, ProducerReset.batch()) ? open : null;
    }

    /// The reset takes an offset, so it is written only where it is needed.
    private static boolean needsReset(Partition partition) {
        ClusterImage image = partition.shard().image();
        var ids = new ArrayList<Long>();
        partition.log().producers().forEach(each -> ids.add(each.producerId()));
        return !ProducerIdRange.hasMoved(image) || ids.stream().anyMatch(id -> ProducerIdRange.mayCollide(image, id));
    }

    private static boolean write(Partition partition, ByteBuffer batch) {
        long end = partition.log().endOffset();
        boolean isTaken = partition.appendControl(batch) instanceof Appended.At;
        partition.shard().writeGathered();
        return isTaken && !partition.isGone() && partition.log().endOffset() > end;
    }
}
