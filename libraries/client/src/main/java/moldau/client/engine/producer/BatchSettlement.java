package moldau.client.engine.producer;

import moldau.client.net.Links;
import moldau.wire.Errors;
import moldau.wire.batch.Sequence;

/// Decides from a produce response whether a batch is finished, retried or split. The [Accumulator]'s monitor guards
/// it.
final class BatchSettlement {
    private final Links links;
    private final SendLimits limits;
    private final Accumulator gathered;
    private final ProducerIdentity identity;
    private final SendObserver observer;

    BatchSettlement(Links links, SendLimits limits, Accumulator gathered, ProducerIdentity identity,
            SendObserver observer) {
        this.links = links;
        this.limits = limits;
        this.gathered = gathered;
        this.identity = identity;
        this.observer = observer;
    }

    /// Returns true if the batch has succeeded or finally failed, and false if it is queued for a retry.
    boolean settle(BatchOutcome outcome) {
        ProducerBatch batch = outcome.batch();
        if (outcome.failure() == null) {
            batch.lane.isBegun |= batch.hasSequence();
            if (batch.hasSequence()) batch.lane.writtenEnd = Sequence.plus(batch.sequence, batch.count());
            return true;
        }
        if (isTooLarge(outcome.error()) && batch.count() > 1) {
            // A broker checks the size before it looks for duplicates. So if the topic's limit was lowered between two
            // tries, the batch may be stored already, and its halves must keep their sequences.
            batch.triesUnwritten++;
            batch.isUncertain &= batch.triesUnwritten < batch.tries;
            gathered.split(batch);
            observer.split();
            return false;
        }
        boolean isOutOfOrder = outcome.error() == Errors.OUT_OF_ORDER_SEQUENCE_NUMBER
                || outcome.error() == Errors.UNKNOWN_PRODUCER_ID;
        boolean again = isOutOfOrder ? mayFindItsPlace(outcome) : Errors.retriable(outcome.error());
        batch.failure = outcome.failure();
        if (isOutOfOrder || isOfUnknownTopic(outcome.error())) batch.triesUnwritten++;
        long nowNanos = links.nowNanos();
        boolean isLate = batch.bornNanos + limits.deliveryNanos() - nowNanos <= 0;
        if (!again || isLate || batch.tries > limits.retries()) return true;
        batch.notBeforeNanos = nowNanos + links.patience().retry().nanos(batch.tries, links.random());
        batch.seeksLeader = outcome.error() == Errors.NETWORK_EXCEPTION
                || outcome.error() == Errors.NOT_LEADER_OR_FOLLOWER;
        batch.lane.again(batch);
        observer.retried(batch.lane.topic(), batch.count());
        return false;
    }

    /// Returns whether a batch with a sequence error may be retried. Behind a failed earlier batch, it only has to wait
    /// for that batch's retry. Otherwise the sequence has a gap.
    private boolean mayFindItsPlace(BatchOutcome outcome) {
        ProducerBatch batch = outcome.batch();
        boolean first = batch.lane.ready.isEmpty() || batch.lane.ready.peekFirst().tries == 0;
        boolean isUnwritten = batch.triesUnwritten == batch.tries - 1;
        // If all earlier batches are acknowledged, the queued and in-flight ones are later and cannot fill the gap.
        boolean isNext = isUnwritten && batch.sequence == batch.lane.writtenEnd;
        boolean loses = isNext || first && batch.lane.underWay == 0;
        // An earlier try may have written it: after a restart, Apache Kafka knows only a producer's last batch, and
        // refuses older ones as out of order. With a new sequence the batch could be there twice. Waiting does not
        // help either, because a retry is sent only when all earlier batches are settled.
        boolean mayBeThere = !isUnwritten && outcome.error() == Errors.OUT_OF_ORDER_SEQUENCE_NUMBER
                && !isOnlyOpenBatch(batch);
        if (mayBeThere) return false;
        batch.isUncertain = false;
        if (loses) identity.lose();
        // A gap in the sequence numbers cannot be repaired within a transaction.
        return limits.idempotent() && (limits.transactionalId() == null || !identity.isLost());
    }

    /// Whether all earlier batches are acknowledged and no later one has left. A leader that held this batch would
    /// recognize it as the producer's last one. So a leader that refuses it has lost earlier batches, as after an
    /// unclean election, and does not hold it.
    private static boolean isOnlyOpenBatch(ProducerBatch batch) {
        return batch.sequence == batch.lane.writtenEnd
                && Sequence.plus(batch.sequence, batch.count()) == batch.lane.nextSequence;
    }

    private static boolean isOfUnknownTopic(short error) {
        return error == Errors.UNKNOWN_TOPIC_ID || error == Errors.UNKNOWN_TOPIC_OR_PARTITION;
    }

    /// Returns whether the batch exceeded the topic's message or segment size, in which case this attempt wrote
    /// nothing.
    static boolean isTooLarge(short error) {
        return error == Errors.MESSAGE_TOO_LARGE || error == Errors.RECORD_LIST_TOO_LARGE;
    }
}
