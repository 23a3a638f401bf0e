package moldau.streams.engine.run;

import java.util.List;
import moldau.client.Refused;
import moldau.client.Unreachable;
import moldau.client.common.KafkaException;
import moldau.client.common.errors.AuthenticationException;
import moldau.client.common.errors.AuthorizationException;
import moldau.client.common.errors.FencedInstanceIdException;
import moldau.client.common.errors.IllegalGenerationException;
import moldau.client.common.errors.InvalidPidMappingException;
import moldau.client.common.errors.InvalidProducerEpochException;
import moldau.client.common.errors.InvalidTopicException;
import moldau.client.common.errors.InvalidTxnStateException;
import moldau.client.common.errors.OffsetMetadataTooLarge;
import moldau.client.common.errors.ProducerFencedException;
import moldau.client.common.errors.SecurityDisabledException;
import moldau.client.common.errors.SerializationException;
import moldau.client.common.errors.StaleMemberEpochException;
import moldau.client.common.errors.TimeoutException;
import moldau.client.common.errors.Translation;
import moldau.client.common.errors.UnknownMemberIdException;
import moldau.client.common.errors.UnknownProducerIdException;
import moldau.client.common.errors.UnknownServerException;
import moldau.client.common.errors.UnknownTopicOrPartitionException;
import moldau.client.consumer.CommitFailedException;
import moldau.streams.errors.StreamsException;
import moldau.streams.errors.TaskMigratedException;

/// Classifies client exceptions for a stream thread, both from plain clients and from those with Kafka's interfaces.
final class ClientErrors {
    private static final List<Class<?>> FENCED_BY_GROUP = List.of(CommitFailedException.class,
            IllegalGenerationException.class, UnknownMemberIdException.class, FencedInstanceIdException.class,
            StaleMemberEpochException.class);
    private static final List<Class<?>> TRANSACTION_ENDED = List.of(ProducerFencedException.class,
            InvalidProducerEpochException.class, InvalidPidMappingException.class, UnknownProducerIdException.class,
            InvalidTxnStateException.class);
    /// Errors that would recur for every record, so that a handler that continues would drop them all.
    private static final List<Class<?>> FATAL = List.of(AuthenticationException.class,
            AuthorizationException.class, SecurityDisabledException.class, InvalidTopicException.class,
            UnknownServerException.class, SerializationException.class, OffsetMetadataTooLarge.class,
            IllegalStateException.class);
    private static final int CAUSES_MAX = 8;

    private ClientErrors() {}

    /// Whether the group coordinator or the transaction coordinator has fenced the thread.
    static boolean isMigration(Throwable failure) {
        return isFencedByGroup(failure) || TRANSACTION_ENDED.stream().anyMatch(each -> isCausedBy(failure, each));
    }

    private static boolean isFencedByGroup(Throwable failure) {
        return FENCED_BY_GROUP.stream().anyMatch(each -> isCausedBy(failure, each));
    }

    /// Explains a failure for which [#isMigration] holds. Each thread has a transactional id of its own, so it is
    /// nearly always the timeout that ends its transaction, and not another instance.
    static TaskMigratedException migration(RuntimeException failure) {
        return new TaskMigratedException((isFencedByGroup(failure)
                ? "The group has assigned the tasks of this thread to other members: "
                : "The broker has aborted the transaction of this thread, most likely because it was open for longer"
                        + " than transaction.timeout.ms. Check for a slow processor, a pause or an outage: ")
                + failure.getMessage(), failure);
    }

    /// Whether a send failure is fatal to the thread, regardless of the exception handler.
    static boolean isFatal(Throwable failure) {
        return FATAL.stream().anyMatch(each -> isCausedBy(failure, each));
    }

    /// Whether two exceptions have the same root cause, as all failed sends of one transaction do.
    static boolean haveOneCause(Throwable one, Throwable other) {
        return firstCause(one) == firstCause(other);
    }

    private static Throwable firstCause(Throwable failure) {
        Throwable cause = failure;
        for (int depth = 0; cause.getCause() != null && depth < CAUSES_MAX; depth++) cause = cause.getCause();
        return cause;
    }

    /// Converts a send failure to the exception that Kafka's producer would report. A missing topic becomes a timeout.
    static KafkaException forHandler(RuntimeException refusal) {
        KafkaException why = Translation.of(refusal);
        return why instanceof UnknownTopicOrPartitionException ? new TimeoutException(why.getMessage(), why) : why;
    }

    static boolean isCausedBy(Throwable failure, Class<?> type) {
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < CAUSES_MAX; depth++) {
            if (type.isInstance(underKafkasName(cause))) return true;
            cause = cause.getCause();
        }
        return false;
    }

    /// Initializes this class while there is memory. A class whose initializer meets a full heap stays unusable, and no
    /// failure could be reported any more.
    static void prepare() {
        assert !FATAL.isEmpty();
    }

    /// Prepares a thread's failure for the uncaught exception handler: exceptions are wrapped in a `StreamsException`,
    /// and an `Error` is passed unchanged.
    static Throwable forProgram(Throwable failure) {
        if (failure instanceof Error || failure instanceof StreamsException) return failure;
        return new StreamsException(failure.getMessage() == null ? failure.toString() : failure.getMessage(),
                underKafkasName(failure));
    }

    private static Throwable underKafkasName(Throwable failure) {
        return failure instanceof Refused || failure instanceof Unreachable
                ? Translation.of((RuntimeException) failure) : failure;
    }
}
