package moldau.broker.replica;

import java.util.ArrayDeque;
import java.util.function.Consumer;
import moldau.base.Guard;
import moldau.base.fault.Malformed;
import moldau.broker.partition.Partition;
import moldau.state.cluster.PartitionImage;
import moldau.wire.batch.Batches;
import moldau.wire.message.FetchResponse;

/// Reads the other in-sync replicas of a partition until one has served all committed records with right checksums.
/// A corrupt replica gives up its intact records only after that, because the others may be corrupt in other places.
/// On the shard's loop.
final class IntactReplicaSearch {
    private final Partition partition;
    private final ReplicaReader reader;
    private final Guard guard;
    private final Consumer<Boolean> then;
    private final ArrayDeque<Integer> brokers;
    private final long endOffset;

    /// @param then is told once whether there is such a replica
    IntactReplicaSearch(Partition partition, ReplicaReader reader, Guard guard, Consumer<Boolean> then) {
        this.partition = partition;
        this.reader = reader;
        this.guard = guard;
        this.then = then;
        this.brokers = new ArrayDeque<>(reader.others(partition));
        this.endOffset = partition.log().highWatermark();
    }

    void askNextBroker() {
        if (brokers.isEmpty() || reader.isClosed() || partition.isGone()) then.accept(false);
        else read(brokers.remove(), partition.log().startOffset());
    }

    private void read(int broker, long offset) {
        PartitionImage image = partition.shard().image().partition(partition.topicId(), partition.name().partition());
        if (reader.isClosed() || image == null || !image.isr().has(broker)) askNextBroker();
        else if (offset >= endOffset) then.accept(true);
        else reader.read(broker, partition, offset, guard.callback(row -> take(broker, offset, row)));
    }

    private void take(int broker, long offset, FetchResponse.Partition row) {
        // Retention may have deleted more there than here.
        long next = ReplicaReader.hasRecords(row) ? intactEnd(row) : row.logState().resumesAt();
        if (next > offset && !row.logState().hasGap()) read(broker, next);
        else askNextBroker();
    }

    /// @return -1 if a batch is corrupt
    private static long intactEnd(FetchResponse.Partition row) {
        long end = -1;
        try {
            for (Batches all = new Batches().over(row.records()); all.next(); end = all.batch().nextOffset()) {
                if (!all.batch().isIntact() || all.batch().baseOffset() < end) return -1;
            }
        } catch (Malformed _) {
            return -1;
        }
        return end;
    }
}
