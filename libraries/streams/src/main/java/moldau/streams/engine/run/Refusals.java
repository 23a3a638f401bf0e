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

/// What the failures of clients mean to a thread, whichever of the two kinds of client threw them.
final class Refusals {
    private static final List<Class<?>> MIGRATIONS = List.of(CommitFailedException.class,
            IllegalGenerationException.class, UnknownMemberIdException.class, FencedInstanceIdException.class,
            ProducerFencedException.class, InvalidProducerEpochException.class, InvalidPidMappingException.class,
            UnknownProducerIdException.class, InvalidTxnStateException.class, StaleMemberEpochException.class);
    /// The next record would fare no better, so a handler that goes on would drop them all.
    private static final List<Class<?>> HOPELESS = List.of(AuthenticationException.class,
            AuthorizationException.class, SecurityDisabledException.class, InvalidTopicException.class,
            UnknownServerException.class, SerializationException.class, OffsetMetadataTooLarge.class,
            IllegalStateException.class);
    private static final int CAUSES_MAX = 8;

    private Refusals() {}

    /// Whether the group or the coordinator of transactions has gone on without the thread.
    static boolean isMigration(Throwable failure) {
        return MIGRATIONS.stream().anyMatch(each -> isCausedBy(failure, each));
    }

    /// Whether a record's refusal ends the thread, whatever a handler would say.
    static boolean isHopeless(Throwable failure) {
        return HOPELESS.stream().anyMatch(each -> isCausedBy(failure, each));
    }

    /// Whether both tell of one and the same event, as all records of a transaction do that has failed.
    static boolean haveOneCause(Throwable one, Throwable other) {
        return firstCause(one) == firstCause(other);
    }

    private static Throwable firstCause(Throwable failure) {
        Throwable cause = failure;
        for (int depth = 0; cause.getCause() != null && depth < CAUSES_MAX; depth++) cause = cause.getCause();
        return cause;
    }

    /// Why a record was not written, as handlers know it from Kafka's producer: that waits in vain for a missing topic.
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
        assert !MIGRATIONS.isEmpty();
    }

    /// What the program is told has ended a thread: an error as it is, an exception as one of Streams.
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
