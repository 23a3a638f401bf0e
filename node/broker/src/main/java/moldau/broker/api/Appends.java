package moldau.broker.api;

import java.nio.ByteBuffer;
import moldau.base.Buffers;
import moldau.base.Printable;
import moldau.broker.logging.Refused;
import moldau.broker.partition.LeaderCheck;
import moldau.broker.partition.Partition;
import moldau.broker.partition.Shard;
import moldau.log.Appended;
import moldau.log.Origin;
import moldau.replication.leader.WriteVerdict;
import moldau.state.cluster.TopicImage;
import moldau.wire.Errors;
import moldau.wire.batch.Batch;
import moldau.wire.batch.ConditionalBatch;
import moldau.wire.batch.ProducerStamp;
import moldau.wire.batch.Validated;
import moldau.wire.batch.Validation;
import moldau.wire.mirror.TopicMirror;

/// Appends produced batches to the partitions of one shard: leadership, validation, the log, and the
/// error code for each way this can end. On the shard's loop.
final class Appends {
    /// Since this version of Produce a partition joins a transaction by being written to (KIP-890).
    private static final int JOINS_SINCE = 12;

    private final Shard shard;
    private final Validation validation = new Validation();
    private final SharedProducerIds sharedIds = new SharedProducerIds();
    private final Refused refused;
    private final Participation participation;
    private final SchemaGate schemas;
    private final ColdAppends cold;

    Appends(Shard shard, Participation participation, SchemaIds schemaIds) {
        this.shard = shard;
        this.participation = participation;
        this.schemas = new SchemaGate(shard, schemaIds);
        this.cold = new ColdAppends(shard, (part, topic, records) -> append(part, topic, records, false));
        this.refused = new Refused(shard.clock());
    }

    /// @param records borrowed until [Shard#writeGathered]
    void append(Producing.Part part, TopicImage topic, ByteBuffer records) {
        if (!cold.holds(part, topic, records)) append(part, topic, records, false);
    }

    private void append(Producing.Part part, TopicImage topic, ByteBuffer records, boolean hasSchemas) {
        Partition partition = shard.partition(topic.id(), part.index());
        if (partition == null || !partition.isLeader()) {
            part.refuse(partition == null ? LeaderCheck.absent(shard, topic, part.index())
                    : LeaderCheck.check(partition, LeaderCheck.ANY_EPOCH, false), null);
            return;
        }
        if (partition.mirror() != null) {
            // A topic that is closing will be writable in a moment, so its producers get an error that they retry.
            short code = partition.mirror().isClosing() ? Errors.NOT_ENOUGH_REPLICAS : Errors.POLICY_VIOLATION;
            refuse(part, partition, code, partition.mirror().refusal());
            return;
        }
        if (!partition.movedTo().isEmpty()) {
            refuse(part, partition, Errors.POLICY_VIOLATION, "The topic has moved to cluster "
                    + Printable.escape(partition.movedTo()) + ". Write there, or remove " + TopicMirror.MOVED_TO + ".");
            return;
        }
        if (partition.isRestoring()) {
            // Producers retry this error, so they go on when the restore is over.
            refuse(part, partition, Errors.NOT_ENOUGH_REPLICAS, Partition.RESTORING);
            return;
        }
        if (part.wantsAll() && !partition.leading().hasEnoughInSync()) {
            refused.notInSync(partition);
            refuse(part, partition, Errors.NOT_ENOUGH_REPLICAS, null);
            return;
        }
        if (isSentElsewhere(part, partition)) return;
        part.startOffset(partition.log().earliestOffset());
        if (!hasSchemas && schemas.guards(partition)) {
            schemas.admit(part, partition, records, admitted -> append(part, topic, admitted, true));
        } else if (Batch.beginsTransactional(records)) {
            participate(part, partition, records);
        } else if (topic.name().equals(ConditionalBatch.TOPIC) && !endsAsExpected(partition, records)) {
            part.refuse(ConditionalBatch.NOT_THERE, "another batch was written first");
        } else {
            admitted(part, partition, records);
        }
    }

    /// Rejects the batch if the partition is about to get another leader, or may have one already.
    private boolean isSentElsewhere(Producing.Part part, Partition partition) {
        WriteVerdict verdict = shard.writeGate().admit(partition, part.kind());
        switch (verdict) {
            case APPEND -> { }
            case HOLD -> shard.writeGate().hold(partition, part.guard().task(() -> rejectForHandover(part)));
            case HANDING_OVER -> rejectForHandover(part);
            case CUT_OFF -> {
                refused.cutOff(partition);
                if (part.wantsAll()) shard.oversight().rejectedAsCutOff(partition);
                refuse(part, partition, Errors.NOT_LEADER_OR_FOLLOWER, "the leader is cut off from the cluster");
            }
        }
        return verdict != WriteVerdict.APPEND;
    }

    private static void rejectForHandover(Producing.Part part) {
        part.refuse(Errors.NOT_LEADER_OR_FOLLOWER, "the leader is handing the partition over");
    }

    private boolean endsAsExpected(Partition partition, ByteBuffer records) {
        long expected = ConditionalBatch.take(records);
        if (expected == ConditionalBatch.ANYWHERE) return true;
        // What is gathered does not count to the end yet.
        shard.writeGathered();
        return partition.isLeader() && partition.log().endOffset() == expected;
    }

    /// Whether the partition takes part in the producer's transaction its coordinator may have to say; the
    /// records are copied meanwhile.
    private void participate(Producing.Part part, Partition partition, ByteBuffer records) {
        if (part.transactionalId() == null) {
            refuse(part, partition, Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
                    "a transaction without a transactional id");
            return;
        }
        if (!shard.loadProducers(partition)) {
            refuse(part, partition, Errors.KAFKA_STORAGE_ERROR, null);
            return;
        }
        ProducerStamp head = part.stamp();
        if (participation.continues(partition, head.producerId(), head.epoch())) {
            admitted(part, partition, records);
            return;
        }
        Buffers.Lease copy = shard.loop().buffers().acquire(records.remaining());
        if (copy == null) {
            refuse(part, partition, Errors.REQUEST_TIMED_OUT, "no memory left for the batch");
            return;
        }
        copy.bytes().put(records.duplicate()).flip();
        var writer = new Participation.Writer(
                part.transactionalId(), head.producerId(), head.epoch(), part.version() >= JOINS_SINCE);
        participation.ask(partition, writer, verdict -> {
            part.guard().run(() -> judged(part, partition, copy.bytes(), verdict));
            shard.writeGathered();
            copy.release();
        });
    }

    private void judged(Producing.Part part, Partition partition, ByteBuffer records, short verdict) {
        if (verdict != Errors.NONE) {
            refuse(part, partition, TransactionErrors.ofProduce(verdict, part.version()),
                    "the partition is not part of the transaction: " + Errors.message(verdict));
        } else if (!partition.isLeader()) {
            part.refuse(LeaderCheck.check(partition, LeaderCheck.ANY_EPOCH, false), null);
        } else {
            admitted(part, partition, records);
        }
    }

    private void refuse(Producing.Part part, Partition partition, short code, String why) {
        part.refuse(code, why);
        shard.traffic().refused(partition.name().topic(), 0);
    }

    private void admitted(Producing.Part part, Partition partition, ByteBuffer records) {
        int bytes = records.remaining();
        take(part, partition, records, bytes);
        if (part.error == Errors.NONE) return;
        boolean isTooLarge = part.error == Errors.MESSAGE_TOO_LARGE || part.error == Errors.RECORD_LIST_TOO_LARGE;
        shard.traffic().refused(partition.name().topic(), isTooLarge ? bytes : 0);
    }

    private void take(Producing.Part part, Partition partition, ByteBuffer records, int bytes) {
        switch (validation.validate(records, partition.rules(), part.version(), shard.clock().wallMs())) {
            case Validated.Rejected no -> {
                part.reject(no);
                shard.traffic().invalid(no.flaw());
            }
            case Validated.Accepted yes -> {
                ByteBuffer batch = yes.buffer();
                batch.limit(yes.position() + yes.size()).position(yes.position());
                try {
                    Appended appended = overtakes(part, partition, batch)
                            ? new Appended.OutOfOrder(0, part.stamp().sequence())
                            : partition.append(batch, Origin.CLIENT);
                    if (appended instanceof Appended.Duplicate same && sharedIds.isOfAnotherProducer(
                            partition, part, same, new Batch().wrap(batch.slice(yes.position(), yes.size())))) {
                        part.refuse(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, "a producer of another cluster has this id");
                    } else {
                        if (appended instanceof Appended.At) sharedIds.appended(partition, part);
                        outcome(part, partition, appended, bytes);
                    }
                } catch (RuntimeException | Error failure) {
                    shard.broken(partition, failure);
                    part.refuse(Errors.KAFKA_STORAGE_ERROR, failure.getMessage());
                }
                // A rebuilt batch lies in the validation's own buffer, which the next one will use.
                if (yes.rebuilt()) shard.writeGathered();
            }
        }
    }

    /// Whether a producer that the log does not know sends a later batch although its first is known to be missing.
    /// A transaction that partitions join by themselves has an epoch of its own, so its sequences start at 0 (KIP-890).
    private static boolean overtakes(Producing.Part part, Partition partition, ByteBuffer batch) {
        ProducerStamp stamp = part.stamp();
        if (stamp.sequence() <= 0 || partition.log().producers().epoch(stamp.producerId()) >= 0) return false;
        return part.version() >= JOINS_SINCE && Batch.beginsTransactional(batch)
                || part.isFirstBatchAwaited(partition.log().endOffset() == 0);
    }

    private void outcome(Producing.Part part, Partition partition, Appended outcome, int bytes) {
        switch (outcome) {
            case Appended.At at -> {
                shard.traffic().written(partition.name().topic(), bytes, at.lastOffset() - at.baseOffset() + 1);
                part.appended(partition, at, refused);
            }
            case Appended.Duplicate same -> part.duplicate(partition, same, refused);
            case Appended.OriginalLost lost -> part.refuse(
                    lost.isGivenUp() ? Errors.OUT_OF_ORDER_SEQUENCE_NUMBER : Errors.KAFKA_STORAGE_ERROR,
                    "the batch was written at offset " + lost.baseOffset() + ", but the broker has lost it");
            case Appended.OutOfOrder gap -> part.refuse(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER,
                    "sequence " + gap.actualSequence() + ", expected " + gap.expectedSequence());
            case Appended.StaleProducerEpoch stale -> part.refuse(Errors.INVALID_PRODUCER_EPOCH,
                    "the producer epoch is " + stale.actualEpoch() + ", but the current epoch is "
                            + stale.currentEpoch());
            case Appended.Invalid invalid -> part.refuse(code(invalid.kind()), invalid.reason());
            case Appended.Refused no -> {
                if (no == Appended.Refused.DISK_FULL) refused.noSpace(partition.directory(), partition);
                part.refuse(code(no), no == Appended.Refused.DISK_FULL ? "the disk is full" : null);
            }
        }
    }

    private static short code(Appended.Invalid.Kind kind) {
        return switch (kind) {
            case CORRUPT -> Errors.CORRUPT_MESSAGE;
            case INVALID_RECORD -> Errors.INVALID_RECORD;
            case TIMESTAMP -> Errors.INVALID_TIMESTAMP;
            case TRANSACTION -> Errors.INVALID_TXN_STATE;
            case COORDINATOR_FENCED -> Errors.TRANSACTION_COORDINATOR_FENCED;
        };
    }

    private static short code(Appended.Refused refused) {
        return switch (refused) {
            case TOO_LARGE -> Errors.MESSAGE_TOO_LARGE;
            case LARGER_THAN_SEGMENT -> Errors.RECORD_LIST_TOO_LARGE;
            case DISK_FULL, NOT_CONTIGUOUS -> Errors.KAFKA_STORAGE_ERROR;
        };
    }
}
