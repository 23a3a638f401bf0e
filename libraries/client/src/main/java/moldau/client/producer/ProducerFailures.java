package moldau.client.producer;

import moldau.client.Refused;
import moldau.client.common.KafkaException;
import moldau.client.common.errors.InvalidProducerEpochException;
import moldau.client.common.errors.ProducerFencedException;
import moldau.client.common.errors.RetriableException;
import moldau.client.common.errors.TimeoutException;
import moldau.client.common.errors.TransactionAbortableException;
import moldau.client.common.errors.Translation;
import moldau.client.consumer.CommitFailedException;
import moldau.client.engine.producer.TransactionFailure;
import moldau.wire.Errors;

/// Which exception a program gets for what the engine throws. Programs choose by its class whether to try again, to
/// abort or to close, so the classes are those of Kafka's producer.
final class ProducerFailures {
    private ProducerFailures() {
    }

    /// Converts a failure that occurred before a record reached a batch, such as in a metadata lookup.
    static KafkaException ofLookup(RuntimeException thrown) {
        KafkaException why = Translation.of(thrown);
        boolean wasWaitedFor = thrown instanceof Refused refused && Errors.retriable(refused.code());
        return wasWaitedFor ? new TimeoutException("Timed out after max.block.ms: " + why.getMessage(), why) : why;
    }

    static KafkaException ofTransaction(TransactionFailure failure) {
        KafkaException why = cause(failure.why());
        boolean isFenced = why instanceof ProducerFencedException || why instanceof InvalidProducerEpochException;
        if (isFenced || !failure.isEarlier()) return why;
        return new KafkaException((failure.isFatal() ? "This producer has failed; close it and create a new one: "
                : "This transaction has failed; call abortTransaction(): ") + why.getMessage(), why);
    }

    private static KafkaException cause(RuntimeException thrown) {
        if (thrown instanceof Refused refused && isOutOfGroup(refused.code())) {
            return new CommitFailedException("The consumer of these offsets is no longer a current member of its"
                    + " group; abort the transaction and poll again: " + refused.getMessage());
        }
        KafkaException why = Translation.of(thrown);
        // A retriable exception would make the program repeat the call, but this transaction has to be aborted.
        return why instanceof RetriableException ? new TransactionAbortableException(why.getMessage(), why) : why;
    }

    private static boolean isOutOfGroup(short error) {
        return error == Errors.ILLEGAL_GENERATION || error == Errors.UNKNOWN_MEMBER_ID
                || error == Errors.STALE_MEMBER_EPOCH || error == Errors.GROUP_ID_NOT_FOUND;
    }
}
