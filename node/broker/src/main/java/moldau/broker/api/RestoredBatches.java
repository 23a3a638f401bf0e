package moldau.broker.api;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import moldau.base.fault.Malformed;
import moldau.broker.connection.Request;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.broker.partition.Shards;
import moldau.broker.partition.Waiter;
import moldau.log.Appended;
import moldau.log.Origin;
import moldau.log.Producers;
import moldau.wire.Errors;
import moldau.wire.batch.Batches;
import moldau.wire.batch.EndMarker;
import moldau.wire.message.WriteTxnMarkersRequest.Restore;
import moldau.wire.message.WriteTxnMarkersResponse.Restored;

/// Appends the batches of a backup at their own offsets, for `moldau restore`.
///
/// They come in a WriteTxnMarkers request, which already writes what no producer may and needs a permission on the
/// cluster. Only a topic that is marked as being restored takes them. Each batch gets the leader's epoch, so that
/// replication and consumers see nothing unusual.
final class RestoredBatches {
    private RestoredBatches() {}

    /// @param answer gets the results on the request's loop when the batches are committed
    static void append(Shards shards, List<Restore> restores, Request request, Consumer<List<Restored>> answer) {
        var gather = new Gather<Restored>(request, answer::accept);
        for (Restore each : restores) {
            Gather<Restored>.Slot slot = gather.slot();
            Shard shard = shards.of(each.topicId(), each.partitionIndex());
            shard.run(request.task(() -> append(shard, each, slot::put)),
                    () -> slot.put(error(Errors.REQUEST_TIMED_OUT, null)));
        }
        gather.allAsked();
    }

    private static void append(Shard shard, Restore restore, Consumer<Restored> answer) {
        Partition partition = shard.partition(restore.topicId(), restore.partitionIndex());
        Restored refusal = check(shard, partition, restore);
        try {
            if (refusal == null) refusal = write(partition, () -> append(partition, restore.batches()));
            List<Producers.State> open = refusal == null && restore.isLast() ? openTransactions(partition) : List.of();
            for (Producers.State each : open) {
                ByteBuffer abort = new EndMarker(false, Math.max(0, each.coordinatorEpoch()))
                        .batch(each.producerId(), each.epoch(), shard.wallMs());
                if (refusal == null) refusal = write(partition, () -> partition.append(abort, Origin.COORDINATOR));
            }
            if (refusal == null) whenCommitted(partition, restore.startOffset(), open.size(), answer);
            else answer.accept(refusal);
        } catch (RuntimeException | Error failure) {
            if (partition == null) throw failure;
            shard.broken(partition, failure);
            answer.accept(error(Errors.KAFKA_STORAGE_ERROR, failure.getMessage()));
        }
    }

    /// @return null if the batches may be appended
    private static Restored check(Shard shard, Partition partition, Restore restore) {
        // This broker's metadata may not show the topic yet, or not that it is being restored.
        if (partition == null || !partition.isLeader() || !partition.isRestoring()) {
            return error(Errors.NOT_LEADER_OR_FOLLOWER, null);
        }
        if (!partition.leading().hasEnoughInSync()) return error(Errors.NOT_ENOUGH_REPLICAS, null);
        if (!shard.loadProducers(partition)) return error(Errors.KAFKA_STORAGE_ERROR, null);
        if (partition.log().endOffset() >= restore.confirmedEnd()) return null;
        return error(Errors.OFFSET_OUT_OF_RANGE, "The partition has lost restored records. Run the restore again.");
    }

    private static Appended append(Partition partition, byte[] bytes) {
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        try {
            for (Batches batches = new Batches().over(buffer); batches.next();) {
                if (!batches.batch().isLegacy()) batches.batch().patchLeaderEpoch(partition.leaderEpoch());
            }
        } catch (Malformed bad) {
            return new Appended.Invalid(Appended.Invalid.Kind.CORRUPT, bad.getMessage());
        }
        return partition.appendRestored(buffer);
    }

    /// @return null if the batches are in the log
    private static Restored write(Partition partition, Supplier<Appended> append) {
        Appended outcome = append.get();
        long end = outcome instanceof Appended.At at ? at.lastOffset() + 1 : 0;
        partition.shard().writeGathered();
        if (outcome instanceof Appended.Invalid invalid) return error(Errors.CORRUPT_MESSAGE, invalid.reason());
        if (outcome == Appended.Refused.NOT_CONTIGUOUS) {
            return error(Errors.INVALID_RECORD, "A batch overlaps the end of the log.");
        }
        boolean isWritten = outcome instanceof Appended.At && !partition.isGone() && partition.log().endOffset() >= end;
        return isWritten ? null : error(Errors.KAFKA_STORAGE_ERROR, "The disk is full.");
    }

    private static List<Producers.State> openTransactions(Partition partition) {
        return partition.log().producers().inTransaction();
    }

    private static void whenCommitted(Partition partition, long start, int aborted, Consumer<Restored> answer) {
        long end = partition.log().endOffset();
        partition.whenCommitted(end, new Waiter() {
            @Override
            public void committed() {
                // The first batch may begin before the start, and the offsets before it never had records here.
                if (start <= end && start > partition.log().earliestOffset()) partition.raiseStart(start);
                answer.accept(new Restored(Errors.NONE, null, end, aborted));
            }

            @Override
            public void failed(short why) {
                answer.accept(error(why, null));
            }
        });
    }

    private static Restored error(short code, String message) {
        return Restored.DEFAULT.withErrorCode(code).withErrorMessage(message);
    }
}
