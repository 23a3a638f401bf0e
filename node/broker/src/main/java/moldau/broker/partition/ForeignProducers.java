package moldau.broker.partition;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import moldau.log.Appended;
import moldau.log.Producers;
import moldau.wire.batch.EndMarker;
import moldau.wire.batch.ProducerReset;

/// Ends what the producers of another cluster left in a log, before this cluster's producers write to it.
public final class ForeignProducers {
    private ForeignProducers() {}

    /// Aborts every open transaction, and then writes a [ProducerReset]. The partition must be led here. The result is
    /// final when the high watermark has reached the end of the log. Doing it again before any local write is harmless.
    ///
    /// @return the producers whose transactions were aborted; null if the disk is full and it must be done again
    /// @throws moldau.base.fault.DiskFault if the disk has failed
    public static List<Producers.State> forget(Partition partition) {
        var open = new ArrayList<Producers.State>();
        partition.log().producers().forEach(each -> {
            if (each.transactionStart() >= 0) open.add(each);
        });
        long nowMs = partition.shard().wallMs();
        for (Producers.State each : open) {
            var abort = new EndMarker(false, Math.max(0, each.coordinatorEpoch()));
            if (!write(partition, abort.batch(each.producerId(), each.epoch(), nowMs))) return null;
        }
        return write(partition, ProducerReset.batch(nowMs)) ? open : null;
    }

    private static boolean write(Partition partition, ByteBuffer batch) {
        long end = partition.log().endOffset();
        boolean isTaken = partition.appendControl(batch) instanceof Appended.At;
        partition.shard().writeGathered();
        return isTaken && !partition.isGone() && partition.log().endOffset() > end;
    }
}
